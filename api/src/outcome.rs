//! What a command came to: what it answers with, or why it was refused. Handlers ask for the answer that their command has,
//! and need not say what they do with those of others.

use std::sync::Arc;

use booking::admission::Scanned;
use booking::bank::credits::{Credit, Tally};
use booking::blocks::Block;
use booking::books::gifts::Gift;
use booking::books::invoices::Invoice;
use booking::books::tills::Till;
use booking::catalogue::{Event, Showtime, Venue};
use booking::holds::Hold;
use booking::ids::{KeyId, LinkId, OrganizationId, PlanId, RoundId, SessionId, ShowtimeId, UserId};
use booking::images::Image;
use booking::issuer::Client;
use booking::orders::Order;
use booking::queues::Joined;
use booking::tasks::Task;
use booking::vouchers::Voucher;
use booking::waitlist::{Entry, Waitlist};
use booking::webhooks::Webhook;
use booking::{Rejection, Reply};
use raft::Answer;

use crate::problem::{Kind, Problem};

macro_rules! answers {
    ($($name:ident $reply:ident $kind:ty,)*) => {
        /// See the module.
        pub(crate) trait Outcome {
            /// Fails if the command was refused; says why in words of its own.
            fn accepted_or(&self, refuse: impl FnOnce(&Rejection) -> Problem) -> Result<(), Problem>;

            /// Fails if the command was refused.
            fn accepted(&self) -> Result<(), Problem> {
                self.accepted_or(|rejection| Problem::rejected(rejection, None))
            }

            $(#[doc = concat!("What the command answers with, if that is `Reply::", stringify!($reply), "`.")]
            fn $name(&self) -> Result<&$kind, Problem>;)*
        }

        impl Outcome for Answer {
            fn accepted_or(&self, refuse: impl FnOnce(&Rejection) -> Problem) -> Result<(), Problem> {
                self.outcome.as_ref().map(|_| ()).map_err(|rejection| refuse(rejection).answered(self))
            }

            $(fn $name(&self) -> Result<&$kind, Problem> {
                self.accepted()?;
                if let Ok(Reply::$reply(told)) = &self.outcome { Ok(told) } else { Err(Kind::Internal.problem()) }
            })*
        }
    };
}

answers! {
    block        Block        Arc<Block>,
    client       Client       Arc<Client>,
    credit       Credit       Arc<Credit>,
    credits      Credits      Tally,
    entry        Entry        Arc<Entry>,
    event        Event        Arc<Event>,
    gift         Gift         Arc<Gift>,
    hold         Hold         Arc<Hold>,
    image        Image        Arc<Image>,
    invoice      Invoice      Arc<Invoice>,
    joined       Joined       [Joined],
    key          ApiKey       KeyId,
    link         Link         LinkId,
    message      Message      RoundId,
    order        Order        Arc<Order>,
    organization Organization OrganizationId,
    plan         Plan         PlanId,
    scanned      Scanned      Scanned,
    session      Session      SessionId,
    showtime     Showtime     Arc<Showtime>,
    showtimes    Showtimes    [ShowtimeId],
    task         Task         Arc<Task>,
    till         Till         Arc<Till>,
    user         User         UserId,
    venue        Venue        Arc<Venue>,
    voucher      Voucher      Arc<Voucher>,
    waitlist     Waitlist     Arc<Waitlist>,
    webhook      Webhook      Arc<Webhook>,
}
