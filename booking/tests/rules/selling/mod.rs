//! Holds, orders, the door, queues, waitlists, subscriptions and memberships.

mod best_seats;
mod booking_references;
mod buyer_limits;
mod calls;
mod companions;
mod door;
pub(crate) mod exchanges;
mod hold_changes;
mod holders;
pub(crate) mod imports;
pub(crate) mod memberships;
pub(crate) mod order_editing;
pub(crate) mod order_lines;
mod packages;
mod queues;
mod renewal;
mod reservations;
mod unpaid_orders;
pub(crate) mod waitlist;
mod wallets;
