//! `cargo xtask test`: the steps, their order, and running those that a plan names. A run goes on after a failure.
//! Random and long checks are in `nightly`.

use std::time::Duration;

use anyhow::{Result, anyhow, bail, ensure};

use crate::binaries::{self, TestTarget};
use crate::lane::{self, Lane, LaneKind, Run};
use crate::plan::Plan;
use crate::{clients, lints, outcome, schema, step, tools, ui};

const TESTS_TIMEOUT: Duration = Duration::from_mins(30);
/// The test program that starts clusters of real processes.
pub(crate) const CLUSTER: &str = "processes";
/// The test program that rebuilds the simulation with injected bugs. It runs only by name and in `nightly`.
pub(crate) const DEFECTS: &str = "defects";
/// The step that installs tools. It also runs with every plan that has one of [`NEED_TOOLS`].
const TOOLS: &str = "tools";
/// The steps that use a tool besides the compiler and npm.
const NEED_TOOLS: [&str; 11] =
    ["fmt", "clippy", "deny", "python", "workflows", "cluster", "pods", "browser", "engines", "schema", "clients"];

#[derive(Clone, Copy)]
enum Action {
    /// Checks sources, and needs none of our programs.
    Sources(fn(&Lane<'_>) -> Result<()>),
    /// Checks the built `usher`.
    Usher(fn(&Lane<'_>) -> Result<()>),
    /// Like `Usher`, with filters for the names of what it runs.
    FilteredUsher(fn(&Lane<'_>, &[&str]) -> Result<()>),
    /// Runs the Rust test programs with these names.
    Tests(&'static [&'static str]),
    /// Runs the Rust test programs that no other step names.
    OtherTests,
    /// Runs the tests of the crate whose folder is the step's name, except those that take minutes.
    CrateTests,
}
use Action::{CrateTests, FilteredUsher, OtherTests, Sources, Tests, Usher};

/// A check and the name that selects it, as in `cargo xtask test fmt`.
type Step<'a> = (&'a str, Action);

/// Steps that need none of our programs and fail most often. They run beside the build.
const QUICK: &[Step] = &[
    (TOOLS, Sources(tools::install)),
    ("fmt", Sources(lints::fmt)),
    ("deny", Sources(lints::deny)),
    ("python", Sources(lints::python)),
    ("workflows", Sources(lints::workflows)),
    ("ui", Sources(ui::check)),
];
/// The rounds run one after the other, each with two lanes in parallel, because these steps spend half of their time
/// waiting for timers and the network. Only one lane of a round may use the demo, whose copies share their ports.
///
/// The cluster tests measure how long sales are interrupted, so they tolerate only the steps of [`CPU_BOUND`] beside
/// them. They come first, while there are enough of those to fill the time. The last round is the only one that needs
/// the other test programs, which are built meanwhile.
const ROUNDS: [[&[Step]; 2]; 3] = [
    [&[("cluster", Tests(&[CLUSTER])), ("pods", Usher(clients::pods))], &[]],
    [&[("browser", FilteredUsher(ui::run_scenarios)), ("engines", Usher(ui::buy_in_other_engines))], &[]],
    [
        &[
            ("tidy", Tests(&["tidy"])),
            ("raft", Tests(&["cluster", "unit"])),
            ("http", Tests(&["http"])),
            ("unit", OtherTests),
        ],
        &[("schema", Usher(schema::check)), ("clients", FilteredUsher(clients::check))],
    ],
];
/// CPU-bound steps that do not depend on real time, and use the CPU time that the rounds leave idle. Those without test
/// programs come first, because linking keeps the disk busy, which would disturb the cluster tests. The step that
/// keeps all cores busy until it ends comes last.
const CPU_BOUND: &[Step] = &[
    ("clippy", Sources(lints::clippy)),
    ("lint", Sources(ui::lint)),
    ("types", Sources(ui::check_types)),
    ("rules", Tests(&["rules", "loopholes"])),
    ("corpus", Tests(&["replay"])),
    ("simulation", Tests(&["seeds"])),
    ("defects", Tests(&[DEFECTS])),
];

fn steps() -> impl Iterator<Item = Step<'static>> {
    QUICK.iter().chain(ROUNDS.into_iter().flatten().flatten()).chain(CPU_BOUND).copied()
}

fn is_step(name: &str) -> bool {
    steps().any(|(step, _)| step == name)
}

fn own_step(target: &TestTarget) -> Option<&'static str> {
    steps().find_map(|(step, action)| matches!(action, Tests(names) if names.contains(&&*target.name)).then_some(step))
}

/// Runs all steps but `defects`, the named ones, some tests of one step, or what failed before.
pub(crate) fn test(args: &[String]) -> Result<()> {
    let plan = match args {
        [] => steps().filter(|(step, _)| *step != DEFECTS).map(|(step, _)| (step, "")).collect(),
        [flag] if flag == "--failed" => outcome::load_failed(),
        _ => Plan::from_args(args, is_step),
    };
    if plan == Plan::default() {
        println!("No check is on record as failed.");
        return Ok(());
    }
    Suite::new(&plan, Filters::MustMatch)?.run()
}

/// Fails if any requested name is not a step.
pub(crate) fn check_step_names<'a>(
    mut requested: impl Iterator<Item = &'a str>,
    steps: impl Iterator<Item = &'a str>,
) -> Result<()> {
    let mut steps: Vec<&str> = steps.collect();
    steps.dedup();
    match requested.find(|name| !steps.contains(name)) {
        Some(unknown) => bail!("there is no step {unknown}; there are: {}", steps.join(" ")),
        None => Ok(()),
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Filters {
    /// Filters that match no test are a mistake.
    MustMatch,
    /// The filters were guessed from the names of changed files.
    Guessed,
}

pub(crate) struct Suite<'a> {
    plan: &'a Plan,
    filters: Filters,
    targets: Vec<TestTarget>,
    run: Run,
}

impl<'a> Suite<'a> {
    pub(crate) fn new(plan: &'a Plan, filters: Filters) -> Result<Self> {
        let targets = TestTarget::all()?;
        let names: Vec<&str> = steps().map(|(step, _)| step).collect();
        check_step_names(plan.steps(), names.into_iter().chain(targets.iter().map(|target| &*target.folder)))?;
        for (step, _) in steps().filter(|(_, action)| matches!(action, Sources(_) | Usher(_))) {
            let words = plan.filters(step).unwrap_or_default().join(" ");
            ensure!(words.is_empty(), "{step} takes no filters, and these are not all steps: {words}");
        }
        Ok(Self { plan, filters, targets, run: Run::new() })
    }

    pub(crate) fn run(&self) -> Result<()> {
        let needs_tools = self.plan.steps().any(|step| NEED_TOOLS.contains(&step));
        if needs_tools {
            tools::announce_missing_packages(&[])?;
        }
        std::thread::scope(|scope| {
            scope.spawn(|| {
                if needs_tools && self.plan.filters(TOOLS).is_none() {
                    let lane = self.run.lane(LaneKind::Parallel).for_step(TOOLS);
                    lane.record(tools::install(&lane), Vec::new);
                }
                self.run_steps(QUICK, LaneKind::Parallel);
            });
            // Building comes before clippy, which locks the build folder. After a failure, each step reports for
            // itself whether it can run.
            if let Err(error) = self.build() {
                println!("\n{error:#}");
            }
        });
        std::thread::scope(|scope| {
            scope.spawn(|| self.run_steps(CPU_BOUND, LaneKind::Idle));
            self.run_steps(&self.crate_steps(), LaneKind::Foreground);
            for [foreground, parallel] in ROUNDS {
                std::thread::scope(|scope| {
                    scope.spawn(|| self.run_steps(parallel, LaneKind::Parallel));
                    self.run_steps(foreground, LaneKind::Foreground);
                });
            }
        });
        let is_full_run = steps().all(|(step, _)| self.plan.covers(step, ""));
        let earlier = if is_full_run { Plan::default() } else { outcome::load_failed() };
        outcome::save_failed(&outcome::still_failing(&earlier, self.plan, &self.run.failures()))?;
        outcome::report(&self.run).map_err(|list| anyhow!("{list}\n\n`cargo xtask test --failed` repeats only these."))
    }

    fn crate_steps(&self) -> Vec<Step<'a>> {
        self.plan.steps().filter(|step| !is_step(step)).map(|folder| (folder, CrateTests)).collect()
    }

    /// The test programs that a step runs under this plan.
    fn targets_of(&self, (step, action): Step<'_>) -> Vec<&TestTarget> {
        let Some(filters) = self.plan.filters(step) else { return Vec::new() };
        let may_match = |target: &TestTarget| filters.is_empty() || filters.iter().any(|it| target.may_match(it));
        let is_run = |target: &&TestTarget| match action {
            Tests(_) => own_step(target) == Some(step) && (self.filters == Filters::MustMatch || may_match(target)),
            OtherTests => target.is_default && own_step(target).is_none() && may_match(target),
            CrateTests => target.folder == step && target.is_default && may_match(target),
            Sources(_) | Usher(_) | FilteredUsher(_) => false,
        };
        self.targets.iter().filter(is_run).collect()
    }

    fn planned_targets(&self) -> Vec<&TestTarget> {
        let mut planned = self.crate_steps();
        planned.append(&mut steps().collect());
        planned.into_iter().flat_map(|step| self.targets_of(step)).collect()
    }

    /// Optimising `booking` takes longer than a few of its tests, but all of them would run ten times as long without
    /// it.
    fn build_args(&self) -> &'static [&'static str] {
        let has_filters = self.plan.filters("rules").is_some_and(|filters| !filters.is_empty());
        if has_filters && self.plan.steps().count() == 1 {
            &["--config", "profile.dev.package.booking.opt-level=0"]
        } else {
            &[]
        }
    }

    /// The test programs that are built before any step runs. A run with the cluster tests is long and often waits, so
    /// it builds the others in that idle time.
    fn first_targets(&self) -> Vec<&TestTarget> {
        let mut targets = self.planned_targets();
        if targets.iter().any(|target| target.name == CLUSTER) {
            targets.retain(|target| target.name == CLUSTER);
        }
        targets
    }

    fn build(&self) -> Result<()> {
        let lane = self.run.foreground();
        binaries::build_tests(&lane, &self.first_targets(), self.build_args())?;
        let mut planned = steps().filter(|(step, _)| self.plan.filters(step).is_some());
        if planned.any(|(_, action)| matches!(action, Usher(_) | FilteredUsher(_) | Tests([CLUSTER]))) {
            binaries::build_program(&lane, "usher")?;
        }
        Ok(())
    }

    fn run_steps(&self, steps: &[Step<'_>], kind: LaneKind) {
        let kind = if self.plan.steps().count() == 1 { LaneKind::Foreground } else { kind };
        for &(step, action) in steps {
            let Some(filters) = self.plan.filters(step) else { continue };
            let lane = &self.run.lane(kind).for_step(step);
            let result = match action {
                Sources(check) | Usher(check) => check(lane),
                FilteredUsher(check) => check(lane, &filters),
                Tests(_) | OtherTests | CrateTests => self.run_tests(lane, &self.targets_of((step, action)), &filters),
            };
            lane.record(result, || filters.iter().map(|filter| (*filter).to_owned()).collect());
        }
    }

    fn run_tests(&self, lane: &Lane<'_>, targets: &[&TestTarget], filters: &[&str]) -> Result<()> {
        if targets.iter().any(|target| target.name != CLUSTER) {
            binaries::build_tests(&self.run.lane(LaneKind::Idle), &self.planned_targets(), self.build_args())?;
        }
        let mut has_match = false;
        for target in targets {
            let mut list = binaries::test_command(lane, target)?;
            if step::stdout_of(list.args(["--list", "--format", "terse"]).args(filters))?.is_empty() {
                continue;
            }
            has_match = true;
            let title = target.title();
            let result = lane.run(&title, binaries::test_command(lane, target)?.args(filters), TESTS_TIMEOUT);
            lane.for_step(own_step(target).unwrap_or(&target.folder)).record(result, || {
                outcome::failed_tests(&std::fs::read_to_string(lane::output_file(&title)).unwrap_or_default())
            });
        }
        ensure!(has_match || self.filters == Filters::Guessed, "no test has {} in its name", filters.join(" or "));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn built_for(entries: &[(&str, &str)]) -> Vec<String> {
        let plan = entries.iter().copied().collect();
        Suite::new(&plan, Filters::Guessed).unwrap().planned_targets().into_iter().map(TestTarget::title).collect()
    }

    #[test]
    fn only_the_programs_that_run_are_built() {
        assert_eq!(built_for(&[("rules", "voucher"), ("fmt", "")]), ["tests rules of booking"]);
        assert_eq!(built_for(&[("api", "voucher"), ("storage", "voucher")]), ["tests http of api"]);
        assert!(built_for(&[("browser", "basket")]).is_empty());
    }

    #[test]
    fn the_cluster_tests_wait_for_no_other_test_program() {
        let built_first = |entries: &[(&str, &str)]| -> Vec<String> {
            let plan = entries.iter().copied().collect();
            Suite::new(&plan, Filters::Guessed).unwrap().first_targets().into_iter().map(TestTarget::title).collect()
        };
        assert_eq!(built_first(&[("cluster", ""), ("http", "")]), ["tests processes of tests"]);
        assert_eq!(built_first(&[("browser", ""), ("http", "")]), ["tests http of api"]);
    }

    #[test]
    fn the_rules_are_unoptimised_only_for_a_few_of_their_own_tests() {
        let is_optimised = |entries: &[(&str, &str)]| {
            Suite::new(&entries.iter().copied().collect(), Filters::Guessed).unwrap().build_args().is_empty()
        };
        assert!(!is_optimised(&[("rules", "voucher")]));
        assert!(is_optimised(&[("rules", "")]) && is_optimised(&[("rules", "voucher"), ("http", "voucher")]));
    }

    #[test]
    fn the_full_run_has_every_test_program_once_except_the_nightly_ones() {
        let built = built_for(&steps().map(|(step, _)| (step, "")).collect::<Vec<_>>());
        let all = TestTarget::all().unwrap();
        let mut others: Vec<_> = all.iter().filter(|it| !built.contains(&it.title())).map(|it| &*it.name).collect();
        others.sort_unstable();
        assert_eq!((others, built.len()), (vec!["failover", "proxies", "upgrade"], all.len() - 3));
    }
}
