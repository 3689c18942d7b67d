//! Which of several clusters with the same data may sell. A restored cluster that opens its sales as the successor says
//! so in the backup, and the clusters that it replaces stop when they read that. A starting node *stands by*, with its
//! sales and its outbox, until it has looked for a successor.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{lost_changes, restore};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{ChangeSuccession, SuccessionChange};
use crate::finance::lost_sales::{self, search};
use crate::identity::audit::drafts::{Draft, entry};
use crate::identity::audit::{Action, AuditLog};
use crate::state::{Context, State};
use crate::{rules_version, time};

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Succession {
    Successor(Takeover),
    /// Another cluster sells instead. This one sends no messages and makes no calls to the payment provider.
    Replaced(Successor),
    /// A trial or a copy, which sells but neither moves money nor sends anything.
    Copy,
}

/// The log index and the time at which this cluster opened its sales as the successor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Takeover {
    pub index: u64,
    pub at_ms: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Successor {
    /// When it opened its sales.
    pub since_ms: u64,
    /// The addresses of its nodes at that time.
    pub nodes: Vec<Box<str>>,
}

pub(crate) fn change(state: &mut State, cx: &mut Context, c: &ChangeSuccession) -> Result<(), Rejection> {
    match &c.0 {
        SuccessionChange::TakeOver { .. } if state.is_copy() => return Err(Conflict::DataOfCopy.into()),
        SuccessionChange::TakeOver { is_confirmed } => {
            if let Some(since_ms) = state.replaced_by().filter(|_| *is_confirmed).map(|other| other.since_ms) {
                time::check_date(state)?;
                search::begin(state, cx, since_ms, cx.now_ms);
            } else {
                restore::check_closed(state)?;
                if !is_confirmed && state.lost_sales_search().is_some_and(|search| search.has_seen_other_cluster) {
                    return Err(Conflict::OtherClusterRunning.into());
                }
            }
            let takeover = Takeover { index: cx.at.index, at_ms: cx.now_ms };
            state.backups.succession.insert(&mut cx.journal, (), Arc::new(Succession::Successor(takeover)));
            restore::resume_sales(state, cx);
        }
        SuccessionChange::OpenAsCopy => {
            restore::open_sales(state, cx)?;
            if state.follows(rules_version::COPIES) {
                state.backups.succession.insert(&mut cx.journal, (), Arc::new(Succession::Copy));
            }
            state.backups.backup.remove(&mut cx.journal, ());
            lost_sales::forget_all(state, cx);
            lost_changes::forget_all(state, cx);
        }
        SuccessionChange::Replaced { by, takeover_seen } => {
            // Every node reports it, and an operator may have taken over again since this one looked.
            if state.replaced_by().is_some() || state.takeover() != *takeover_seen {
                return Err(Conflict::ClusterReplaced.into());
            }
            state.backups.succession.insert(&mut cx.journal, (), Arc::new(Succession::Replaced(by.clone())));
        }
    }
    Ok(())
}

pub(crate) fn audit(c: &ChangeSuccession) -> Draft {
    let is_replaced = matches!(c.0, SuccessionChange::Replaced { .. });
    entry(AuditLog::Cluster, if is_replaced { Action::ClusterReplaced } else { Action::SalesOpened }, "")
}

impl State {
    /// The cluster that has replaced this one.
    pub fn replaced_by(&self) -> Option<&Successor> {
        if let Succession::Replaced(by) = &**self.backups.succession.get(&())? { Some(by) } else { None }
    }

    pub fn is_copy(&self) -> bool {
        self.backups.succession.get(&()).is_some_and(|succession| **succession == Succession::Copy)
    }

    pub fn takeover(&self) -> Option<Takeover> {
        if let Succession::Successor(takeover) = **self.backups.succession.get(&())? { Some(takeover) } else { None }
    }
}
