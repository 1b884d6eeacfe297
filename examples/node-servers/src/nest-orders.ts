import "reflect-metadata";
import {
  BadRequestException,
  Body,
  type CallHandler,
  type CanActivate,
  Controller,
  type ExecutionContext,
  Inject,
  Injectable,
  Module,
  type NestInterceptor,
  Post,
  SetMetadata,
  UseGuards,
} from "@nestjs/common";
import { APP_INTERCEPTOR, Reflector } from "@nestjs/core";
import type { Request, Response } from "express";
import { idempotent, idempotentRun } from "holdfast/idempotency/express";
import { tap } from "rxjs";

type SignedInRequest = Request & { user?: { id: string } };

/** Frees the key, so throw it only before any side effects. */
export class InvalidInput extends BadRequestException {}

/** Calls `next` if the controller should run. Otherwise, it sends the response itself. */
const claimKey = idempotent(
  (_request: SignedInRequest, _response: Response, next: (error?: unknown) => void) => next(),
  { scope: (request) => request.user?.id },
);

/** Marks a controller or a route. */
export const Idempotent = () => SetMetadata("idempotent", true);

@Injectable()
export class Idempotency implements NestInterceptor {
  async intercept(context: ExecutionContext, next: CallHandler) {
    const targets = [context.getHandler(), context.getClass()];
    if (!new Reflector().getAllAndOverride("idempotent", targets)) return next.handle();
    const http = context.switchToHttp();
    const request = http.getRequest<SignedInRequest>();
    await new Promise<void>((resolve, reject) =>
      claimKey(request, http.getResponse(), (error) => (error ? reject(error) : resolve())),
    );
    const releaseIfInvalid = (error: unknown) => {
      if (error instanceof InvalidInput) idempotentRun(request)?.release();
    };
    return next.handle().pipe(tap({ error: releaseIfInvalid }));
  }
}

/** A placeholder for your service. */
@Injectable()
export class Orders {
  private count = 0;

  async place(item: string): Promise<{ order: number; item: string }> {
    return { order: ++this.count, item };
  }
}

/** A placeholder for your guard, which would verify the token. */
@Injectable()
export class SignedIn implements CanActivate {
  canActivate(context: ExecutionContext): boolean {
    const request = context.switchToHttp().getRequest<SignedInRequest>();
    const id = ["ann", "bob"].find((user) => request.headers.authorization === `Bearer ${user}`);
    if (id) request.user = { id };
    return id !== undefined;
  }
}

@Controller("orders")
@UseGuards(SignedIn)
@Idempotent()
class OrdersController {
  @Inject(Orders) readonly orders!: Orders;

  @Post()
  place(@Body() { item }: { item?: unknown } = {}) {
    if (typeof item !== "string") throw new InvalidInput("item must be a string");
    return this.orders.place(item);
  }
}

@Module({
  controllers: [OrdersController],
  providers: [{ provide: APP_INTERCEPTOR, useClass: Idempotency }, Orders],
})
export class OrdersModule {}
