//! Selling tickets and admitting their holders.
//!
//! - `inventory/`: who owns each place
//! - `best_available/`, `orphans`: choosing the best seats, and avoiding single empty seats
//! - `holds/`, `reservations`, `orders/`: places that are kept until a deadline, kept under a name, and sold
//! - `calls/`: whom to tell or ring when a showtime or somebody's places change, and what its buyers have chosen
//! - `occupancy`: how full each showtime of an event is, and which are behind
//! - `exchanges/`: swapping tickets for others within an order
//! - `packages/`: showtimes that are sold together, and the season tickets for them
//! - `extras/`: drinks, programmes and parking that go with tickets
//! - `memberships/`, `presales`: benefits for a period; opening a sale early for some
//! - `promo_codes/`: codes that lower prices or unlock places; the API and the types call them vouchers
//! - `queues/`, `waitlist/`: the waiting room of a busy on-sale; people who wait for returned seats
//! - `door/`, `wallets`: scans and ticket transfers; passes in Apple Wallet and Google Wallet
//! - `imports/`, `widget`: orders from another ticket system; the websites that may embed the widget
//!
//! May call: `catalogue`, `customers`, `messages`. Exceptions:
//!
//! - `orders` → `finance`: an order begins its payment before the reply, takes its payer's data when it is erased, and
//!   its credit to another customer.
//! - `exchanges` → `finance`: an exchange refunds, sells and posts in a fixed order within one command.
//! - `extras` → `finance`: an extra that cannot follow its tickets is refunded.
//! - `packages` → `finance`: a continuing subscription is renewed on invoice.
//! - `packages` → `operations`: a renewal's review repeats the answers that a restore had lost.
//! - `holds` → `finance`: holds and unpaid orders expire together, earliest first.

pub mod best_available;
pub mod calls;
pub mod door;
pub mod exchanges;
pub mod extras;
pub mod holders;
pub mod holds;
pub mod imports;
pub mod inventory;
pub mod memberships;
pub mod occupancy;
pub mod orders;
pub(crate) mod orphans;
pub mod packages;
pub mod presales;
pub mod promo_codes;
pub mod queues;
pub mod reservations;
pub mod waitlist;
pub mod wallets;
pub mod widget;
