//! Work continues when a node or a service stops or is overloaded.

pub(crate) mod a_node_away_returns_by_snapshot;
pub(crate) mod accounts_survive_the_leader;
pub(crate) mod an_on_sale_outlasts_its_leader;
mod graceful_shutdown;
pub(crate) mod leader_loss_interrupts_less_than_2s;
pub(crate) mod mail_outlasts_its_server;
pub(crate) mod mailings_reach_everybody_once;
pub(crate) mod overload_is_rejected_early;
pub(crate) mod the_books_survive_the_leader;
