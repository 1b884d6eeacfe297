import "reflect-metadata";
import {
  ConflictException,
  Controller,
  HttpCode,
  Inject,
  Module,
  type OnApplicationShutdown,
  Param,
  Post,
  Res,
} from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import type { Response } from "express";
import { createLocks, type Locks, LockTimeoutError } from "holdfast";
import { ioredisStore } from "holdfast/redis/ioredis";
import { Redis } from "ioredis";

const { REDIS_URL = "redis://127.0.0.1:6379", HOLDFAST_NAMESPACE, PAYMENTS_URL, PORT = 3000 } = process.env;
const redis = new Redis(REDIS_URL);
redis.on("error", console.error);
const LOCKS = Symbol("locks");

@Controller("invoices")
class InvoicesController {
  @Inject(LOCKS) readonly locks!: Locks;

  @Post(":id/pay")
  @HttpCode(200)
  async pay(@Param("id") id: string, @Res({ passthrough: true }) response: Response) {
    const gone = new AbortController();
    response.once("close", () => gone.abort()); // a caller that disconnects leaves the queue
    try {
      return await this.locks.request(
        `invoice:${id}`,
        { waitMs: 5000, signal: gone.signal },
        async ({ signal }) => ({ status: await pay(id, signal) }),
      );
    } catch (error) {
      if (!(error instanceof LockTimeoutError)) throw error;
      response.set("retry-after", "2");
      throw new ConflictException("another request is paying it");
    }
  }
}

/** The work, for one request at a time. `signal` aborts if the lock is lost, since somebody else may then pay. */
async function pay(id: string, signal: AbortSignal): Promise<string> {
  const invoice = `${PAYMENTS_URL}/invoices/${id}`;
  const state = await fetch(invoice, { signal });
  if (!state.ok) throw new Error(`the payment service answered ${state.status}`);
  const { paid } = (await state.json()) as { paid: boolean };
  if (paid) return "already paid";
  const payment = await fetch(invoice, { method: "POST", headers: { "idempotency-key": id }, signal });
  if (!payment.ok) throw new Error(`the payment service answered ${payment.status}`);
  return "paid";
}

@Module({
  controllers: [InvoicesController],
  providers: [
    {
      provide: LOCKS,
      useValue: createLocks({ store: ioredisStore(redis), namespace: HOLDFAST_NAMESPACE || "holdfast" }),
    },
  ],
})
class AppModule implements OnApplicationShutdown {
  @Inject(LOCKS) readonly locks!: Locks;

  async onApplicationShutdown(): Promise<void> {
    await this.locks.close({ until: AbortSignal.timeout(25_000) }).catch(console.error);
    await redis.quit();
  }
}

const app = await NestFactory.create(AppModule, { logger: ["error", "warn"] });
app.enableShutdownHooks();
await app.listen(Number(PORT), "127.0.0.1");
