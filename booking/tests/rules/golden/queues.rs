//! Golden samples for queues.

use std::sync::Arc;

use booking::command::{Access, AskQueueLink, JoinQueue, Joiner, MoveQueue, SetQueue};
use booking::ids::{HoldId, MessageId, PlanId};
use booking::messages::{DeliveryStatus, Message, MessageKind};
use booking::selling::queues::{
    AdmissionBatch, Arrivals, Claim, JoinOutcome, Line, LineProgress, Number, Person, Proof, Queue, QueuePosition,
    Retired, Settings,
};
use booking::{Command, Record, RecordKey, Reply};

use super::{ORG, SHOW};
use crate::fixture::empty_hold;

const NUMBER: Number = Number { line: Line::Members, nth: 1 };

fn settings(proof: Proof) -> Settings {
    Settings {
        is_on: true,
        is_paused: false,
        rate_per_minute: 1,
        window_ms: 2,
        gather_ms: 3,
        per_address: 4,
        proof,
        members_code: "C".into(),
        members_share: 5,
        partners_share: 6,
    }
}

pub(super) fn queue_commands() -> Vec<Command> {
    let set = |proof| SetQueue { organization: ORG, showtime: SHOW, settings: settings(proof), seed: [7; 32] };
    let joiner =
        Joiner { person_hash: 1, address_hash: 2, line: Line::Public, replaces: Some(NUMBER), effort: Some(3) };
    let entrance = QueuePosition { serial: 1, line: Line::Public, position: 2 };
    let others = [
        Command::JoinQueue(JoinQueue { showtime: SHOW, serial: 4, people: vec![joiner] }),
        Command::MoveQueue(MoveQueue { showtime: SHOW, health: 1, seed: [7; 32] }),
        Command::PlaceHold(empty_hold(3, SHOW, PlanId(4)).with_access(Access::Queue(entrance))),
        Command::AskQueueLink(AskQueueLink { showtime: SHOW, email: "e".into(), language: Some("l".into()) }.into()),
    ];
    let sets = [Proof::Off, Proof::Normal, Proof::Hard].map(|proof| Command::SetQueue(set(proof).into()));
    sets.into_iter().chain(others).collect()
}

pub(super) fn queue_reply() -> Reply {
    Reply::Joined(
        [JoinOutcome::Numbered(NUMBER), JoinOutcome::AddressFull, JoinOutcome::ProofTooWeak, JoinOutcome::QueueFull]
            .into(),
    )
}

pub(super) fn queue_records() -> Vec<(RecordKey, Record)> {
    let queue = Queue {
        serial: 1,
        settings: settings(Proof::Normal),
        seed: [7; 32],
        drawn_at_ms: Some(2),
        public: LineProgress { joined: 3, drawn: 4, admitted: 5, samples: [(6, 7), (8, 9)] },
        members: LineProgress::default(),
        health: 10,
        rate_used_until_ms: 11,
        presale_drawn_at_ms: booking::Added(None),
    };
    let arrivals = Arrivals([Person { identity_hash: 2, address_hash: 3, number: NUMBER }].into());
    let allowance = Claim { serial: 1, admission: Some((Line::Public, 2, 3)), places: 4, is_ordered: true };
    let (id, to, kind) = (MessageId(1), "e".into(), MessageKind::QueueLink(SHOW, Some("l".into())));
    let message = Message {
        id,
        organization: Some(ORG),
        to,
        kind,
        created_at_ms: 2,
        queued_at_ms: 3,
        delivery: DeliveryStatus::Waiting,
    };
    vec![
        (RecordKey::Queue(SHOW), Record::Queue(Arc::new(queue))),
        (RecordKey::Arrivals(1, 2), Record::Arrivals(Arc::new(arrivals))),
        (
            RecordKey::AdmissionBatch(1, Line::Members, 2),
            Record::AdmissionBatch(Arc::new(AdmissionBatch { last: 3, at_ms: 4, until_ms: 5 })),
        ),
        (RecordKey::Claim(HoldId(1)), Record::Claim(Arc::new(allowance))),
        (RecordKey::Retired(1), Record::Retired(Arc::new(Retired))),
        (RecordKey::Message(id), Record::Message(Arc::new(message))),
    ]
}
