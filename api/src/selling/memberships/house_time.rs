//! Tells the rules how far the clock at each house is ahead of UTC, so that memberships end at midnight there.

use std::time::Duration;

use booking::State;
use booking::command::{Payload as _, SetUtcOffset};
use booking::identity::organizations::Organization;
use documents::time;

use crate::app::{App, idempotent_node_request};
use crate::finance::books::accounting::zone_of;

const POLL_INTERVAL: Duration = Duration::from_secs(1);

fn outdated(state: &State, organization: &Organization, now_ms: u64) -> Option<SetUtcOffset> {
    state.schemes_of(organization.id).next()?;
    let offset_s = zone_of(state, organization.id).to_offset(time::timestamp(now_ms)).seconds();
    let command = SetUtcOffset { organization: organization.id, offset_s };
    (offset_s != organization.utc_offset_s.unwrap_or(0)).then_some(command)
}

pub(super) async fn update(app: &App) {
    let commands: Vec<_> = {
        let (now_ms, state) = (app.now_ms(), app.cluster.state());
        state.organizations().filter_map(|one| outdated(&state, one, now_ms)).collect()
    };
    for command in commands {
        let request = idempotent_node_request(command.into_command());
        if let Err(error) = app.cluster.propose(command.organization, request).await {
            tracing::debug!(%error, "cannot record the time at a house yet");
            break;
        }
    }
}

/// The leader's task that follows summer time, and changes of the time zone.
pub(crate) async fn run(app: &App) -> ! {
    loop {
        app.cluster.wait_for_leadership(true).await;
        update(app).await;
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
