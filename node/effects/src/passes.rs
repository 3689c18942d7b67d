//! Passes that are out of date: which to look at after a change, and when to try again. Telling a wallet twice does no
//! harm. Deliberately not here: whether a pass is out of date (`booking::wallets`), and HTTP (`node`).

use booking::command::{ChangePass, PassChange};
use booking::ids::OrganizationId;
use booking::wallets::{PassId, WalletId};
use booking::{Change, Command, Request, State};
use raft::Cluster;
use tokio::time::Instant;

use crate::outbox::{Kind, pause};
use crate::turns::Left;
use crate::{Failure, Pace};

/// What updates them.
pub(crate) struct Passes<'a, S> {
    pub(crate) cluster: &'a Cluster,
    pub(crate) tell: &'a S,
    pub(crate) pace: &'a Pace,
}

impl<S, F> Kind for Passes<'_, S>
where
    S: Fn(PassId) -> F + Sync,
    F: Future<Output = Result<(), Failure>> + Send,
{
    type Id = PassId;
    /// New passes have a lane of their own, because somebody is waiting for them.
    type Lane = (OrganizationId, bool);
    /// With the version of its credentials, so that new ones do not have to sit out a pause.
    type Place = (WalletId, u64);

    fn changed(change: &Change) -> Option<PassId> {
        if let Change::PassDue(id) = change { Some(*id) } else { None }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "a pass shows only these")]
    fn affected(cluster: &Cluster, change: &Change) -> Vec<PassId> {
        let (state, mut found) = (cluster.state(), Vec::new());
        let of = match change {
            Change::OrderChanged(id) => {
                let tickets = state.order(*id).into_iter().flat_map(|order| &order.tickets);
                found.extend(tickets.flat_map(|ticket| state.passes_of_ticket(ticket.id)));
                None
            }
            Change::ShowtimeChanged(id) | Change::PlanChanged(id) | Change::ShowtimeCancelled(id) => {
                state.showtime(*id).map(|showtime| (showtime.organization, Some(*id)))
            }
            Change::EventChanged(id) => state.event(*id).map(|event| (event.organization, None)),
            Change::VenueChanged(id) => state.venue(*id).map(|venue| (venue.organization, None)),
            Change::OrganizationChanged(id) | Change::PassesChanged(id) => Some((*id, None)),
            _ => None,
        };
        found.extend(of.into_iter().flat_map(|(organization, showtime)| state.passes_of(organization, showtime)));
        found
    }

    fn after(state: &State, last: Option<PassId>) -> impl Iterator<Item = PassId> {
        state.passes_after(last)
    }

    fn lane(&self, state: &State, id: PassId) -> Option<(Self::Lane, Self::Place)> {
        let (pass, _) = state.outdated_pass(id)?;
        let wallet = WalletId { organization: pass.organization, platform: id.platform };
        Some(((pass.organization, pass.told.is_none()), (wallet, state.wallet(wallet)?.version)))
    }

    async fn attempt(&self, id: PassId, (_, nth): (Instant, u32)) -> Left {
        let due = self.cluster.state().outdated_pass(id).map(|(pass, stamp)| (pass.organization, stamp));
        let Some((organization, stamp)) = due else { return Left::Nothing };
        let rest = pause((self.pace.pause_first, self.pace.pause_last), id.serial.ticket.0, nth);
        let (change, left) = match (self.tell)(id).await {
            Ok(()) => (PassChange::Told(stamp), Left::Nothing),
            Err(Failure::Refused(_)) => (PassChange::Remove, Left::Nothing),
            Err(Failure::Passing(why)) => (PassChange::Failed(why.into()), Left::Again(rest)),
            Err(Failure::Busy(why)) => (PassChange::Failed(why.into()), Left::Refused(rest)),
        };
        if let PassChange::Failed(why) = &change {
            tracing::warn!(%organization, wallet = id.platform.name(), %why, "cannot update a pass yet");
        }
        let command = Command::ChangePass(Box::new(ChangePass { id, change }));
        let request = Request::of_node(command);
        match self.cluster.propose(organization, request).await {
            Ok(_) => left,
            Err(_) => Left::Again(rest),
        }
    }
}
