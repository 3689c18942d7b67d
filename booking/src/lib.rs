//! THE RULES of the box office: commands in, replies and changes out. Pure, synchronous, deterministic.
//!
//! [`State::apply`] is the only way the state changes; everything else here is a value or reads one.
//! *Why apart from everything else*: every node applies the same log and must come to the same state, on any machine,
//! at any time, in simulation too. So nothing here reads a clock, draws a random number, does I/O or iterates in an
//! order that differs between nodes; the manifest (only serde, sha2 and thiserror) and `clippy.toml` hold that.
//!
//! | file | what |
//! |---|---|
//! | `command/` `reply` `change` `rejection` | the command table; results, changes and refusals |
//! | `state` | the state, `apply`, reading |
//! | `catalogue/` `plan` | venues, events, showtimes; seating plans |
//! | `inventory` `layout` | who has which place; which places are near and behind one another |
//! | `images` | pictures of events |
//! | `holds` `orders/` `blocks` | what moves places between free, held, sold and blocked |
//! | `reservations` | holds that are kept under a name |
//! | `admission` | tickets at the door, and passed on |
//! | `payments/` `refunds/` `tasks` | money that comes and goes; what is to be done about it in the outside world |
//! | `bank/` | orders that wait for a bank transfer, and the credits that pay them |
//! | `books/` | the ledger, tills, gift vouchers, invoices and reports |
//! | `merchants/` | organizations' own Stripe accounts, which order is paid to which, and disputes |
//! | `prices/` `vouchers/` | what places cost: types, fees, taxes, rounding; codes that lower it |
//! | `best_available` `orphans` | which seats are best; which must not be left over |
//! | `organizations` `keys` | tenants and their API keys |
//! | `accounts/` | users, members and their roles, sessions, second factors, links |
//! | `letters/` | what people are told by mail, and whether it was sent; unsubscribing, quiet hours |
//! | `contacts/` | by which other ways they are told |
//! | `alerts/` | who is told when tickets go on sale |
//! | `moving/` | orders that were sold in another ticket system, and the codes on their tickets |
//! | `example/` | a small house to try everything out with, and removing it |
//! | `privacy` | erasing buyers, and forgetting them some months after their last show |
//! | `audit/` | who did what to what, when, from where |
//! | `rounds/` | reminders, thanks, and what staff write to people with tickets |
//! | `queues/` | the waiting room of a busy on-sale: who is let in to hold seats, and when |
//! | `waitlist/` | who waits for seats that come back, and who is offered them |
//! | `notices/` `webhooks/` `sites` | for other programs: the change feed; where it is pushed; who may embed the widget |
//! | `wallets` | passes in Apple Wallet and Google Wallet, and which are out of date |
//! | `issuer/` | what tokens for programs rest on: signing keys, clients, grants |
//! | `idempotency` | recorded answers |
//! | `store/` | records, tables, indexes, the digest, and loading the state |
//! | `legacy/` | the forms in which rules up to version 8 stored records and commands |
//! | `rules_version` | which rules version brought which feature |
//! | `invariants` `limits` | what must always hold; every bound |
//! | `ids` `money` `text` | small values; checks of what staff enter |

pub mod accounts;
pub mod admission;
pub mod alerts;
pub mod audit;
pub mod bank;
pub mod best_available;
pub mod blocks;
pub mod books;
pub mod catalogue;
pub mod change;
pub mod command;
pub mod contacts;
pub mod example;
pub mod holds;
pub mod idempotency;
pub mod ids;
pub mod images;
pub mod invariants;
pub mod inventory;
pub mod issuer;
pub mod keys;
mod layout;
pub mod legacy;
pub mod letters;
pub mod limits;
pub mod merchants;
pub mod money;
pub mod moving;
pub mod notices;
pub mod orders;
pub mod organizations;
mod orphans;
pub mod payments;
pub mod plan;
pub mod prices;
pub mod privacy;
pub mod queues;
pub mod refunds;
pub mod rejection;
pub mod reply;
pub mod reservations;
pub mod rounds;
pub mod rules_version;
pub mod sites;
pub mod state;
pub mod store;
pub mod tasks;
mod text;
pub mod vouchers;
pub mod waitlist;
pub mod wallets;
pub mod webhooks;

pub use change::{Applied, Change};
pub use command::{Actor, Command, Idempotency, Payload, Proposal, Request};
pub use rejection::{Rejection, Thing};
pub use reply::{Reply, ReplyType};
pub use rules_version::{FIRST_RULES_VERSION, RULES_VERSION};
pub use state::{Position, State};
pub use store::added::Added;
pub use store::loader::Loader;
pub use store::record::{Record, RecordKey};
