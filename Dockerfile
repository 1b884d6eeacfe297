# The lock service with its dashboard (docs/guides/service/README.md):
#   docker build -t holdfast .
#   docker run -p 8787:8787 --env-file secrets.env holdfast
# Put the key, the database, and all other settings in that file. To try it without a database, append --memory.
FROM node:26-slim AS build
WORKDIR /source
COPY . .
RUN npm pack --silent

FROM node:26-slim
WORKDIR /service
COPY --from=build /source/holdfast-*.tgz ./
RUN npm install --no-audit --no-fund ./holdfast-*.tgz && rm holdfast-*.tgz
USER node
ENV PORT=8787
EXPOSE 8787
HEALTHCHECK --interval=10s --timeout=5s --start-period=5s \
  CMD node -e "fetch('http://127.0.0.1:' + process.env.PORT + '/livez').then(({ ok }) => process.exit(ok ? 0 : 1))"
ENTRYPOINT ["node_modules/.bin/holdfast", "serve", "--host", "0.0.0.0"]
