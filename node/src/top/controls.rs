//! What the keys do: select a node, ask before acting on it, and report the outcome. No I/O.

use super::meter::Node;
use crate::terminal::Key;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Drain,
    Resume,
    Lead,
}

/// Something to do to a node. It is fixed when the question is asked, whatever happens to the list afterwards.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Action {
    pub(super) kind: Kind,
    pub(super) node: String,
    pub(super) name: String,
}

/// What follows from a key.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Step {
    Stay,
    Quit,
    Act(Action),
}

/// What the last line of the screen is about.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) enum Prompt {
    #[default]
    Keys,
    /// With the question in words.
    Asking(Action, String),
    Acting,
    Outcome(Result<String, String>),
}

#[derive(Debug, Default)]
pub(super) struct Controls {
    /// The id of the selected node.
    pub(super) selected: String,
    pub(super) prompt: Prompt,
}

impl Controls {
    /// Selects the first node if the selected one is not a member.
    pub(super) fn follow(&mut self, nodes: &[Node]) {
        if let Some(first) = nodes.first().filter(|_| nodes.iter().all(|node| node.id != self.selected)) {
            self.selected.clone_from(&first.id);
        }
    }

    pub(super) fn finished(&mut self, outcome: Result<String, String>) {
        self.prompt = Prompt::Outcome(outcome);
    }

    pub(super) fn press(&mut self, key: Key, nodes: &[Node]) -> Step {
        match (std::mem::take(&mut self.prompt), key) {
            (Prompt::Asking(action, _), Key::Letter('y' | 'Y')) => {
                self.prompt = Prompt::Acting;
                return Step::Act(action);
            }
            // Any other key means no.
            (Prompt::Asking(..), _) => {}
            (_, Key::Letter('q')) => return Step::Quit,
            // One action at a time.
            (Prompt::Acting, _) => self.prompt = Prompt::Acting,
            (Prompt::Keys | Prompt::Outcome(_), _) => self.choose(key, nodes),
        }
        Step::Stay
    }

    fn choose(&mut self, key: Key, nodes: &[Node]) {
        let Some((at, node)) = nodes.iter().enumerate().find(|(_, node)| node.id == self.selected) else { return };
        let mut select = |at: usize| self.selected.clone_from(&nodes.get(at).unwrap_or(node).id);
        match key {
            Key::Up | Key::Letter('k') => select(at.saturating_sub(1)),
            Key::Down | Key::Letter('j') => select(at + 1),
            Key::Letter('d') if node.state == "drained" => self.prompt = ask(Kind::Resume, node, nodes),
            Key::Letter('d') => self.prompt = ask(Kind::Drain, node, nodes),
            Key::Letter('t') => self.prompt = ask(Kind::Lead, node, nodes),
            Key::Letter(_) | Key::Other => {}
        }
    }
}

/// The question to confirm, or why there is no point in asking.
fn ask(kind: Kind, node: &Node, nodes: &[Node]) -> Prompt {
    let name = node.name();
    let refused = |why: &str| Prompt::Outcome(Err(format!("{name} {why}.")));
    let is_last = nodes.iter().all(|other| other.id == node.id || other.state != "up");
    let question = match kind {
        _ if !node.is_running() => return refused(&format!("is {}", node.state)),
        Kind::Lead if node.role == "leader" => return refused("already leads"),
        Kind::Lead if node.role == "learner" => return refused("has no vote, so it cannot lead"),
        Kind::Lead if node.state == "drained" => return refused("is drained: put it back into service first"),
        Kind::Lead => format!("Make {name} the leader? (y/n)"),
        Kind::Drain if is_last => format!("Drain the LAST node in service, {name}? (y/n)"),
        Kind::Drain => format!("Drain {name}? (y/n)"),
        Kind::Resume => format!("Put {name} back into service? (y/n)"),
    };
    Prompt::Asking(Action { kind, node: node.id.clone(), name: name.to_owned() }, question)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What these keys come to with a leader, a drained follower and one that is down.
    fn pressed(keys: &str) -> (Vec<(Kind, String)>, Prompt) {
        let nodes = [("a", "leader", "up"), ("b", "follower", "drained"), ("c", "follower", "down")];
        let nodes = nodes.map(|(id, role, state)| Node {
            id: id.to_owned(),
            public_url: format!("http://{id}"),
            role: role.to_owned(),
            state,
            ..Node::default()
        });
        let mut controls = Controls::default();
        controls.follow(&nodes);
        let steps = keys.chars().map(|key| controls.press(Key::Letter(key), &nodes));
        let acts = steps.filter_map(|step| if let Step::Act(act) = step { Some((act.kind, act.node)) } else { None });
        (acts.collect(), controls.prompt)
    }

    #[test]
    fn nothing_is_done_without_a_yes_to_a_question() {
        for keys in ["y", "d", "dn", "dny", "djy", "dqy"] {
            assert_eq!(pressed(keys).0, [], "{keys}");
        }
        assert_eq!(pressed("kdy"), (vec![(Kind::Drain, "a".to_owned())], Prompt::Acting));
        assert_eq!(pressed("jdydy").0, [(Kind::Resume, "b".to_owned())], "one action at a time");
    }

    #[test]
    fn what_cannot_work_is_refused_and_the_last_node_comes_with_a_warning() {
        for (keys, why) in [("t", "a already leads."), ("jjjd", "c is down.")] {
            assert_eq!(pressed(keys).1, Prompt::Outcome(Err(why.to_owned())));
        }
        assert!(matches!(pressed("d").1, Prompt::Asking(_, question) if question.contains("LAST")));
    }
}
