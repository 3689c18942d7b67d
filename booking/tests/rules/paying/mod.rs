//! Promise 5 in the rules: money and seats agree, whatever the provider says, and in whatever order.

mod answers;
mod contacts;
mod desk;
mod door;
mod explorer;
mod holders;
mod late;
mod letters;
mod merchants;
mod notices;
mod refunds;
mod shares;
mod takings;
mod wallets;
mod webhooks;
