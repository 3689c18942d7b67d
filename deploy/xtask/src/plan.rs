//! Which steps a run of `cargo xtask test` consists of, and which tests within them.

use std::collections::{BTreeMap, BTreeSet};

/// Steps or crates' folders, each with filters for the names of its tests. An empty filter matches every test.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Plan(BTreeMap<String, BTreeSet<String>>);

impl Plan {
    pub(crate) fn add(&mut self, step: &str, filter: &str) {
        self.0.entry(step.to_owned()).or_default().insert(filter.to_owned());
    }

    /// Reads a list of steps, or else one step or crate that is followed by filters.
    pub(crate) fn from_args(args: &[String], is_step: impl Fn(&str) -> bool) -> Self {
        match args {
            [step, filters @ ..] if !filters.iter().all(|word| is_step(word)) => {
                filters.iter().map(|filter| (step.as_str(), filter.as_str())).collect()
            }
            steps => steps.iter().map(|step| (step.as_str(), "")).collect(),
        }
    }

    pub(crate) fn steps(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    /// `None` if the step is not planned, and no filters if all of it is.
    pub(crate) fn filters(&self, step: &str) -> Option<Vec<&str>> {
        let filters = self.0.get(step)?;
        Some(if filters.contains("") { Vec::new() } else { filters.iter().map(String::as_str).collect() })
    }

    /// Whether the plan runs everything that this filter selects in the step.
    pub(crate) fn covers(&self, step: &str, filter: &str) -> bool {
        self.0.get(step).is_some_and(|filters| filters.iter().any(|planned| filter.contains(planned)))
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().flat_map(|(step, filters)| filters.iter().map(move |filter| (step.as_str(), filter.as_str())))
    }
}

impl<'a> FromIterator<(&'a str, &'a str)> for Plan {
    fn from_iter<I: IntoIterator<Item = (&'a str, &'a str)>>(entries: I) -> Self {
        let mut plan = Self::default();
        for (step, filter) in entries {
            plan.add(step, filter);
        }
        plan
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Plan {
        let args: Vec<String> = line.split(' ').map(str::to_owned).collect();
        Plan::from_args(&args, |word| ["http", "lint", "types"].contains(&word))
    }

    #[test]
    fn words_are_steps_unless_one_of_them_is_not() {
        assert_eq!(parse("lint types"), Plan::from_iter([("lint", ""), ("types", "")]));
        assert_eq!(parse("http types holds").filters("http"), Some(vec!["holds", "types"]));
        assert_eq!(parse("api/bank").filters("api/bank"), Some(vec![]));
    }

    #[test]
    fn a_whole_step_makes_its_filters_needless() {
        assert_eq!(Plan::from_iter([("http", "holds"), ("http", "")]).filters("http"), Some(vec![]));
    }
}
