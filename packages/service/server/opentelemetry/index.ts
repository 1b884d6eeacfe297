import {
  type Attributes,
  type Context,
  type Meter,
  ROOT_CONTEXT,
  SpanKind,
  SpanStatusCode,
  type Tracer,
  trace,
} from "@opentelemetry/api";
import type { RequestEvent, ServiceEvent } from "../options/service-events.ts";

/** Options for `openTelemetry`. */
export interface OpenTelemetryOptions {
  /** Records the service's metrics. Omit to disable metrics. */
  readonly meter?: Meter;
  /** Records the service's spans. Omit to disable tracing. */
  readonly tracer?: Tracer;
}

/** Bucket boundaries in seconds, from the OpenTelemetry HTTP semantic conventions. */
const REQUEST_BUCKET_SECONDS = [
  0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10, 25,
];
/**
 * The HTTP methods that the OpenTelemetry conventions list. Others are recorded as `_OTHER`, because clients can invent
 * methods, and each one would create a new metric series.
 */
const KNOWN_HTTP_METHODS = [
  "CONNECT",
  "DELETE",
  "GET",
  "HEAD",
  "OPTIONS",
  "PATCH",
  "POST",
  "PUT",
  "QUERY",
  "TRACE",
];
/** The `sampled` and `random` flags, the only ones defined in W3C Trace Context Level 2. */
const KNOWN_TRACE_FLAGS = 0b11;
const HOLD_BUCKET_SECONDS = [0.005, 0.025, 0.1, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 3600];

/**
 * Converts service events to OpenTelemetry metrics and spans.
 *
 * Following the HTTP server conventions, it records `http.server.request.duration` and one server span per request,
 * using the caller's `traceparent`. It also records `holdfast.lock.events`, `holdfast.lock.wait.duration`,
 * `holdfast.lock.hold.duration`, and `holdfast.trouble`. Only spans include lock names, to avoid a metric series per
 * lock.
 *
 * @returns An `onEvent` handler. The OpenTelemetry SDK batches its data, so on Workers, flush it in `waitUntil`.
 * @example
 * ```ts
 * lockService({ redis, operatorKey, onEvent: openTelemetry({ meter: metrics.getMeter("locks"), tracer: trace.getTracer("locks") }) });
 * ```
 */
export function openTelemetry({ meter, tracer }: OpenTelemetryOptions): (event: ServiceEvent) => void {
  const recordMetrics = meter && createMetricsRecorder(meter);
  return (event) => {
    recordMetrics?.(event);
    if (tracer && event.type === "request") recordSpan(tracer, event);
  };
}

function createMetricsRecorder(meter: Meter): (event: ServiceEvent) => void {
  const createSecondsHistogram = (name: string, description: string, bucketBounds: number[]) =>
    meter.createHistogram(name, {
      unit: "s",
      description,
      advice: { explicitBucketBoundaries: bucketBounds },
    });
  const requestDurationHistogram = createSecondsHistogram(
    "http.server.request.duration",
    "Duration of HTTP server requests.",
    REQUEST_BUCKET_SECONDS,
  );
  const waitDurationHistogram = createSecondsHistogram(
    "holdfast.lock.wait.duration",
    "Time spent waiting for locks.",
    REQUEST_BUCKET_SECONDS,
  );
  const holdDurationHistogram = createSecondsHistogram(
    "holdfast.lock.hold.duration",
    "How long leases were held.",
    HOLD_BUCKET_SECONDS,
  );
  const eventCounter = meter.createCounter("holdfast.lock.events", {
    unit: "{event}",
    description: "Lock events.",
  });
  const failureCounter = meter.createCounter("holdfast.trouble", {
    unit: "{failure}",
    description: "Database failures.",
  });
  return (event) => {
    if (event.type === "request")
      requestDurationHistogram.record(event.durationMs / 1000, requestAttributes(event));
    else if (event.type === "trouble") failureCounter.add(1, { "holdfast.during": event.during });
    else if (event.type === "lock") {
      const { type, kind = "mutex", waitedMs, heldMs } = event.event;
      const attributes = { "holdfast.event": type, "holdfast.kind": kind, ...tenantAttributes(event) };
      eventCounter.add(1, attributes);
      if (heldMs !== undefined) holdDurationHistogram.record(heldMs / 1000, attributes);
      else if (waitedMs !== undefined) waitDurationHistogram.record(waitedMs / 1000, attributes);
    }
  };
}

function recordSpan(tracer: Tracer, event: RequestEvent): void {
  const { at, durationMs, method, route, status, name, principal } = event;
  const isKnownMethod = KNOWN_HTTP_METHODS.includes(method);
  const span = tracer.startSpan(
    `${isKnownMethod ? method : "HTTP"} ${route}`,
    {
      kind: SpanKind.SERVER,
      startTime: at - durationMs,
      attributes: {
        ...requestAttributes(event),
        ...(!isKnownMethod && { "http.request.method_original": method }),
        ...(name !== undefined && { "holdfast.lock.name": name }),
        ...(principal !== undefined && { "enduser.id": principal }),
      },
    },
    findParentContext(event),
  );
  if (status >= 500) span.setStatus({ code: SpanStatusCode.ERROR });
  span.end(at);
}

function requestAttributes(event: RequestEvent): Attributes {
  const { method, route, scheme, status, code } = event;
  return {
    "http.request.method": KNOWN_HTTP_METHODS.includes(method) ? method : "_OTHER",
    "http.route": route,
    "http.response.status_code": status,
    "url.scheme": scheme,
    ...(status >= 500 && { "error.type": code ?? String(status) }),
    ...tenantAttributes(event),
  };
}

function tenantAttributes({ tenant }: { readonly tenant?: string | undefined }): Attributes {
  return tenant === undefined ? {} : { "holdfast.tenant": tenant };
}

function findParentContext({ traceparent }: RequestEvent): Context {
  const [, traceId, spanId, flags] = traceparent?.split("-") ?? [];
  if (!traceId || !spanId || !flags) return ROOT_CONTEXT;
  return trace.setSpanContext(ROOT_CONTEXT, {
    traceId,
    spanId,
    traceFlags: Number.parseInt(flags, 16) & KNOWN_TRACE_FLAGS,
    isRemote: true,
  });
}
