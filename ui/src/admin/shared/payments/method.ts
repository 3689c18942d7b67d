//! How the buyers of the organization pay that one is working for. The frame shows it, and the payments page changes it.
import { PaymentMethod } from '$domain/showtimes/payment-method.svelte';

export const method = new PaymentMethod();
