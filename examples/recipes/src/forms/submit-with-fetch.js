// Submits an order form with an idempotency key, and reports to an <output> element outside the form. The route is
// wrapped in `idempotent` and returns `{ order }`. See docs/guides/double-click.md.

const form = document.querySelector("form");
let key = crypto.randomUUID();
form.addEventListener("input", () => (key = crypto.randomUUID()));

form.addEventListener("submit", async (event) => {
  event.preventDefault();
  const request = { method: "POST", headers: { "idempotency-key": key }, body: new FormData(form) };
  const response = await fetch("/orders", request).catch(console.error);
  let message = "We couldn't confirm your order. Check your order history.";
  if (response?.ok) message = `Thank you for order ${(await response.json()).order}.`;
  else if (!response || response.headers.has("retry-after")) message = "Please try again.";
  document.querySelector("output").textContent = message;
  // Replacing the key instead would let a slow double-click place two orders.
  if (response?.ok) form.hidden = true;
});
