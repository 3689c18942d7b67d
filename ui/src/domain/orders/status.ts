// Puts the server's verdict on an order into words, for the shop and the widget.
import type { Schemas } from '$lib/api/client';
import { t } from 'texts:order-status';

export const orderStatusText = (status: Schemas['OrderStatus']): string => t(`status.${status}`);
