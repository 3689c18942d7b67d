//! Key handling for `usher top`: selects a node, asks for confirmation before acting on it, and shows the outcome. No
//! I/O.

use crossterm::event::{KeyCode, KeyEvent, KeyModifiers};

use super::meter::Node;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ActionKind {
    Drain,
    Resume,
    TransferLeadership,
}

/// An action on a node. Its target is fixed when confirmation is requested, even if the node list changes afterwards.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Action {
    pub(super) kind: ActionKind,
    pub(super) node: String,
    pub(super) name: String,
}

/// What the caller should do after a key press.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Step {
    Stay,
    Quit,
    Act(Action),
}

/// The line that says how an action has ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Outcome {
    Done(String),
    Failed(String),
}

/// What the last line of the screen shows.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) enum Prompt {
    #[default]
    Keys,
    /// Waiting for confirmation of an action, with the question to show.
    Confirming(Action, String),
    Acting,
    Outcome(Outcome),
}

#[derive(Debug, Default)]
pub(super) struct Controls {
    /// The id of the selected node.
    pub(super) selected: String,
    pub(super) prompt: Prompt,
}

impl Controls {
    /// Selects the first node if the selected one is not in `nodes`.
    pub(super) fn sync_selection(&mut self, nodes: &[Node]) {
        if let Some(first) = nodes.first().filter(|_| nodes.iter().all(|node| node.id != self.selected)) {
            self.selected.clone_from(&first.id);
        }
    }

    pub(super) fn finished(&mut self, outcome: Outcome) {
        self.prompt = Prompt::Outcome(outcome);
    }

    pub(super) fn press(&mut self, key: KeyEvent, nodes: &[Node]) -> Step {
        if key == KeyEvent::new(KeyCode::Char('c'), KeyModifiers::CONTROL) {
            return Step::Quit;
        }
        // Alt-y is no yes.
        let key = if (key.modifiers - KeyModifiers::SHIFT).is_empty() { key.code } else { KeyCode::Null };
        match (std::mem::take(&mut self.prompt), key) {
            (Prompt::Confirming(action, _), KeyCode::Char('y' | 'Y')) => {
                self.prompt = Prompt::Acting;
                return Step::Act(action);
            }
            // Any other key means no.
            (Prompt::Confirming(..), _) => {}
            (_, KeyCode::Char('q')) => return Step::Quit,
            // Ignore keys while an action is running, so that only one runs at a time.
            (Prompt::Acting, _) => self.prompt = Prompt::Acting,
            (Prompt::Keys | Prompt::Outcome(_), _) => self.choose(key, nodes),
        }
        Step::Stay
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other keys do nothing")]
    fn choose(&mut self, key: KeyCode, nodes: &[Node]) {
        let Some((at, node)) = nodes.iter().enumerate().find(|(_, node)| node.id == self.selected) else { return };
        let mut select = |at: usize| self.selected.clone_from(&nodes.get(at).unwrap_or(node).id);
        match key {
            KeyCode::Up | KeyCode::Char('k') => select(at.saturating_sub(1)),
            KeyCode::Down | KeyCode::Char('j') => select(at + 1),
            KeyCode::Char('d') if node.state == "drained" => {
                self.prompt = confirmation_prompt(ActionKind::Resume, node, nodes);
            }
            KeyCode::Char('d') => self.prompt = confirmation_prompt(ActionKind::Drain, node, nodes),
            KeyCode::Char('t') => self.prompt = confirmation_prompt(ActionKind::TransferLeadership, node, nodes),
            _ => {}
        }
    }
}

/// The confirmation prompt for an action, or an error if the action cannot work.
fn confirmation_prompt(kind: ActionKind, node: &Node, nodes: &[Node]) -> Prompt {
    let name = node.name();
    let refused = |why: &str| Prompt::Outcome(Outcome::Failed(format!("{name} {why}.")));
    let is_last = nodes.iter().all(|other| other.id == node.id || other.state != "up");
    let question = match kind {
        _ if !node.is_running() => return refused(&format!("is {}", node.state)),
        ActionKind::TransferLeadership if node.role == "leader" => return refused("already leads"),
        ActionKind::TransferLeadership if node.role == "learner" => return refused("has no vote, so it cannot lead"),
        ActionKind::TransferLeadership if node.state == "drained" => {
            return refused("is drained: put it back into service first");
        }
        ActionKind::TransferLeadership => format!("Make {name} the leader? (y/n)"),
        ActionKind::Drain if is_last => format!("Drain the LAST node in service, {name}? (y/n)"),
        ActionKind::Drain => format!("Drain {name}? (y/n)"),
        ActionKind::Resume => format!("Put {name} back into service? (y/n)"),
    };
    Prompt::Confirming(Action { kind, node: node.id.clone(), name: name.to_owned() }, question)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The actions and the final prompt after these keys, with a leader, a drained follower and a follower that is
    /// down.
    fn press_keys(keys: &str) -> (Vec<(ActionKind, String)>, Prompt) {
        let nodes = [("a", "leader", "up"), ("b", "follower", "drained"), ("c", "follower", "down")];
        let nodes = nodes.map(|(id, role, state)| Node {
            id: id.to_owned(),
            public_url: format!("http://{id}"),
            role: role.to_owned(),
            state,
            ..Node::default()
        });
        let mut controls = Controls::default();
        controls.sync_selection(&nodes);
        let steps = keys.chars().map(|key| controls.press(KeyCode::Char(key).into(), &nodes));
        let acts = steps.filter_map(|step| if let Step::Act(act) = step { Some((act.kind, act.node)) } else { None });
        (acts.collect(), controls.prompt)
    }

    #[test]
    fn actions_require_confirmation() {
        for keys in ["y", "d", "dn", "dny", "djy", "dqy"] {
            assert_eq!(press_keys(keys).0, [], "{keys}");
        }
        assert_eq!(press_keys("kdy"), (vec![(ActionKind::Drain, "a".to_owned())], Prompt::Acting));
        assert_eq!(press_keys("jdydy").0, [(ActionKind::Resume, "b".to_owned())], "one action at a time");
    }

    #[test]
    fn ctrl_c_quits_and_alt_y_confirms_nothing() {
        for (key, modifiers, step) in [('c', KeyModifiers::CONTROL, Step::Quit), ('y', KeyModifiers::ALT, Step::Stay)] {
            let mut controls = Controls { prompt: press_keys("d").1, ..Controls::default() };
            assert_eq!(controls.press(KeyEvent::new(KeyCode::Char(key), modifiers), &[]), step);
        }
    }

    #[test]
    fn impossible_actions_are_refused_and_draining_the_last_node_warns() {
        for (keys, why) in [("t", "a already leads."), ("jjjd", "c is down.")] {
            assert_eq!(press_keys(keys).1, Prompt::Outcome(Outcome::Failed(why.to_owned())));
        }
        assert!(matches!(press_keys("d").1, Prompt::Confirming(_, question) if question.contains("LAST")));
    }
}
