import "reflect-metadata";
import {
  BadRequestException,
  Body,
  type CanActivate,
  Controller,
  type ExecutionContext,
  Inject,
  Injectable,
  type MiddlewareConsumer,
  Module,
  type NestModule,
  Post,
  UseGuards,
} from "@nestjs/common";
import type { Request, RequestHandler } from "express";
import { idempotent } from "holdfast/idempotency/express";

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
    return context.switchToHttp().getRequest<Request>().headers.authorization !== undefined;
  }
}

@Controller("orders")
@UseGuards(SignedIn)
class OrdersController {
  @Inject(Orders) readonly orders!: Orders;

  @Post()
  place(@Body("item") item: unknown) {
    if (typeof item !== "string") throw new BadRequestException("item must be a string");
    return this.orders.place(item);
  }
}

/** Wraps everything downstream: guards, pipes, interceptors, the controller, and exception filters. */
const idempotency = idempotent<RequestHandler>((_request, _response, next) => next());

@Module({ controllers: [OrdersController], providers: [Orders] })
export class OrdersModule implements NestModule {
  configure(consumer: MiddlewareConsumer): void {
    consumer.apply(idempotency).forRoutes(OrdersController);
  }
}
