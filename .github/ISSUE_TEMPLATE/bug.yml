name: Bug report
description: Something doesn't work as documented. Report vulnerabilities privately, from the Security tab.
body:
  - type: textarea
    id: problem
    attributes:
      label: What happened?
      description: Include the smallest code that reproduces it, and what you expected. Leave out tokens and API keys.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Holdfast version
      description: The output of `npx holdfast --version`.
    validations:
      required: true
  - type: input
    id: runtime
    attributes:
      label: Runtime
      placeholder: Node 26 on Vercel, or Cloudflare Workers
    validations:
      required: true
  - type: input
    id: store
    attributes:
      label: Store
      placeholder: Upstash over REST, Redis 7 with ioredis, or a Durable Object
    validations:
      required: true
  - type: textarea
    id: doctor
    attributes:
      label: Database check
      description: If you use Redis, paste the output of `npx holdfast doctor --connection .env`.
      render: text
