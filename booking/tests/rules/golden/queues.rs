//! Samples of what is stored about queues.

use std::sync::Arc;

use booking::command::{Access, AskQueueLink, JoinQueue, Joiner, MoveQueue, SetQueue};
use booking::ids::{HoldId, MailId, PlanId};
use booking::letters::{Delivery, Letter, Mail};
use booking::queues::{
    Arrivals, Claim, Entrance, Joined, Line, Number, Person, Progress, Proof, Queue, Retired, Settings, Wave,
};
use booking::{Command, Record, RecordKey, Reply};

use super::{ORG, SHOW};
use crate::house::hold_of;

const NUMBER: Number = Number { line: Line::Members, nth: 1 };

fn settings(proof: Proof) -> Settings {
    Settings {
        is_on: true,
        is_paused: false,
        pace: 1,
        turn_ms: 2,
        gather_ms: 3,
        per_site: 4,
        proof,
        members_code: "C".into(),
        members_share: 5,
        partners_share: 6,
    }
}

pub(super) fn queue_commands() -> Vec<Command> {
    let set = |proof| SetQueue { organization: ORG, showtime: SHOW, settings: settings(proof), seed: [7; 32] };
    let joiner = Joiner { who: 1, site: 2, line: Line::Public, replaces: Some(NUMBER), effort: Some(3) };
    let entrance = Entrance { serial: 1, line: Line::Public, place: 2 };
    let others = [
        Command::JoinQueue(JoinQueue { showtime: SHOW, serial: 4, people: vec![joiner] }),
        Command::MoveQueue(MoveQueue { showtime: SHOW, health: 1, seed: [7; 32] }),
        Command::PlaceHold(hold_of(3, SHOW, PlanId(4)).with_access(Access::Queue(entrance))),
        Command::AskQueueLink(AskQueueLink { showtime: SHOW, email: "e".into(), language: Some("l".into()) }.into()),
    ];
    let sets = [Proof::Off, Proof::Normal, Proof::Hard].map(|proof| Command::SetQueue(set(proof).into()));
    sets.into_iter().chain(others).collect()
}

pub(super) fn queue_reply() -> Reply {
    Reply::Joined([Joined::As(NUMBER), Joined::SiteFull, Joined::TooLittleEffort, Joined::QueueFull].into())
}

pub(super) fn queue_records() -> Vec<(RecordKey, Record)> {
    let queue = Queue {
        serial: 1,
        settings: settings(Proof::Normal),
        seed: [7; 32],
        drawn_at_ms: Some(2),
        public: Progress { joined: 3, drawn: 4, admitted: 5, marks: [(6, 7), (8, 9)] },
        members: Progress::default(),
        health: 10,
        paced_ms: 11,
    };
    let arrivals = Arrivals([Person { who: 2, site: 3, number: NUMBER }].into());
    let claim = Claim { serial: 1, turn: Some((Line::Public, 2, 3)), places: 4, is_ordered: true };
    let (id, to, letter) = (MailId(1), "e".into(), Letter::QueueLink(SHOW, Some("l".into())));
    let mail = Mail { id, organization: Some(ORG), to, letter, at_ms: 2, since_ms: 3, delivery: Delivery::Waiting };
    vec![
        (RecordKey::Queue(SHOW), Record::Queue(Arc::new(queue))),
        (RecordKey::Arrivals(1, 2), Record::Arrivals(Arc::new(arrivals))),
        (RecordKey::Wave(1, Line::Members, 2), Record::Wave(Arc::new(Wave { last: 3, at_ms: 4, until_ms: 5 }))),
        (RecordKey::Claim(HoldId(1)), Record::Claim(Arc::new(claim))),
        (RecordKey::Retired(1), Record::Retired(Arc::new(Retired))),
        (RecordKey::Mail(id), Record::Mail(Arc::new(mail))),
    ]
}
