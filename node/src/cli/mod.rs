//! The command line: defines the commands and dispatches them. Most commands are only REST calls, which any HTTP client
//! could make.

mod accounts;
mod archive;
mod audit;
mod backup;
mod catalogue;
mod clients;
mod cluster;
mod download;
mod exit;
mod export;
mod keys;
mod nodes;
mod offline;
mod payments;
mod ping;
mod plans;
mod queues;
mod time;
mod try_stripe;
mod vouchers;

use std::ffi::OsString;
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Context as _;
use clap::parser::ValueSource;
use clap::{Args, CommandFactory, FromArgMatches, Parser, Subcommand};
use client::{Address, Output, RestClient, print_error};
use lab::bench::{self, BenchArgs};
use lab::demo::{self, DemoArgs};
use lab::mock_psp::{self, MockPspArgs};

use crate::config::{self, Config, Log};
use crate::doctor::{self, DoctorArgs};
use crate::run;
use crate::setup::{self, SetupArgs};
use crate::top::{self, TopArgs};
use crate::watch::{self, WatchArgs};
pub(crate) use backup::{BEFORE_OPENING_SALES, Restoration, RestoreOptions, parse_time, progress_printer};
pub(crate) use cluster::local_address;
pub(crate) use nodes::{condition_line, is_urgent, node_state, problems as node_problems};
pub(crate) use time::describe_offset;

/// A box office that cannot oversell: server, command line, demo and benchmarks in one program.
#[derive(Debug, Parser)]
#[command(name = "usher", version = env!("USHER_VERSION"), propagate_version = true, after_help = exit::HELP)]
struct Cli {
    #[command(flatten)]
    globals: Globals,
    #[command(subcommand)]
    command: Command,
}

/// Options that every command has.
#[derive(Debug, Clone, Args)]
pub(crate) struct Globals {
    /// The base URL of any node of the cluster.
    #[arg(long, global = true, env = "USHER_SERVER", default_value = "http://127.0.0.1:8080", value_name = "URL")]
    pub(crate) server: Address,
    /// The API key (usk_…). Root needs none on a machine where `usher setup` has run.
    #[arg(long, global = true, env = "USHER_KEY", hide_env_values = true, value_name = "KEY")]
    pub(crate) key: Option<String>,
    /// Print JSON instead of text.
    #[arg(long, global = true)]
    pub(crate) json: bool,
    /// Whether `key` is the one that `usher setup` left on this machine. It is sent to no other.
    #[arg(skip)]
    pub(crate) is_local_key: bool,
}

impl Globals {
    /// A REST client for `--server`, with `--key`.
    pub(crate) fn rest(&self) -> RestClient {
        RestClient::new(self.server.clone(), self.key.as_deref())
    }

    /// Without `--key`, talks to this machine's node with this machine's key, unless `--server` names another node.
    fn default_to_local_node(&mut self, is_server_given: bool) {
        if self.key.is_none()
            && let Some((server, key)) = setup::local_credentials()
            && (!is_server_given || self.server == server)
        {
            (self.server, self.key, self.is_local_key) = (server, Some(key), true);
        }
    }

    pub(crate) fn output(&self) -> Output {
        Output::new(self.json)
    }
}

/// Options for one run of a node.
#[derive(Debug, Args)]
pub(crate) struct NodeArgs {
    /// Let this node stand for election although the end of its log was cut off. Use this only if the voters that do
    /// not answer are lost for good, and only on the node with the longest log. See "No leader after a power cut" in
    /// the manual.
    #[arg(long)]
    pub(crate) trust_cut_tail: bool,
    /// Shut down when standard input ends, for nodes that must not outlive their parent process.
    #[arg(long, hide = true)]
    pub(crate) until_stdin_closes: bool,
    /// While this file exists, the node's clock lags by the milliseconds in it. The demo uses it to sell in the past.
    #[arg(long, hide = true)]
    pub(crate) clock_lag_file: Option<PathBuf>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Set this machine up as a node: found a cluster, join one, or restore one from its backup.
    Setup(Box<SetupArgs>),
    /// Run a node.
    Node {
        /// The node's configuration.
        #[arg(long, value_name = "FILE")]
        config: PathBuf,
        #[command(flatten)]
        how: NodeArgs,
    },
    /// Run a complete demo cluster on this machine until Ctrl-C.
    Demo(DemoArgs),
    /// Create, monitor and change a cluster; back it up and restore it.
    #[command(subcommand)]
    Cluster(cluster::Command),
    /// Back the cluster up continuously; verify the backup, and restore it to any moment.
    #[command(subcommand)]
    Backup(Box<backup::BackupCommand>),
    /// Manage seating plans.
    #[command(subcommand)]
    Plan(plans::PlanCommand),
    /// Manage events.
    #[command(subcommand)]
    Event(catalogue::EventCommand),
    /// Manage showtimes.
    #[command(subcommand)]
    Showtime(catalogue::ShowtimeCommand),
    /// Set up, control and verify the queue of a showtime.
    #[command(subcommand)]
    Queue(queues::QueueCommand),
    /// Manage vouchers and promo codes.
    #[command(subcommand)]
    Voucher(vouchers::VoucherCommand),
    /// Manage the organization's members.
    #[command(subcommand)]
    Member(accounts::MemberCommand),
    /// Manage API keys.
    #[command(subcommand)]
    Key(keys::KeyCommand),
    /// Read and verify the audit log.
    #[command(subcommand)]
    Audit(audit::AuditCommand),
    /// Save all of the organization's data as a ZIP file of CSV, JSON, invoices and pictures.
    Export(export::ExportArgs),
    /// Manage clients that sign users in with Usher (OpenID Connect).
    #[command(subcommand)]
    Client(clients::ClientCommand),
    /// Show outgoing e-mails and whether they were sent. Without a mail server, read them here.
    Mails(accounts::MailsArgs),
    /// Manage open payment tasks, and compare orders with the payment provider.
    #[command(subcommand)]
    Payments(payments::PaymentsCommand),
    /// Show a live seat map in the terminal.
    Watch(WatchArgs),
    /// Show the whole cluster live in the terminal: nodes, sales, rejections, latency, queues and failures.
    Top(TopArgs),
    /// Run a mock payment provider that moves no money, for the demo and for tests.
    MockPsp(MockPspArgs),
    /// Benchmark a cluster with a box office's workload, and check every response.
    Bench(Box<BenchArgs>),
    /// Check a node's configuration and its machine, and say how to fix any problems.
    Doctor(DoctorArgs),
    /// Check whether a node is ready for traffic.
    Ping,
    /// Print shell completions.
    Completions {
        /// The shell to print completions for.
        shell: clap_complete::Shell,
    },
    /// Write a man page for each command.
    ManPages {
        /// The folder for the man pages, such as /usr/local/share/man/man1.
        folder: PathBuf,
    },
}

/// Parses the arguments, runs the command and returns the exit code.
pub(crate) fn main() -> ExitCode {
    run_with_args(std::env::args_os())
}

fn run_with_args(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    let parsed = Cli::command().try_get_matches_from(arguments).and_then(|matches| {
        let is_server_given = matches.value_source("server") != Some(ValueSource::DefaultValue);
        Ok((Cli::from_arg_matches(&matches)?, is_server_given))
    });
    let (mut cli, is_server_given) = match parsed {
        Ok(parsed) => parsed,
        Err(usage_error) => {
            // `--help` and `--version` arrive here too; clap chooses standard output or standard error.
            drop(usage_error.print());
            return ExitCode::from(if usage_error.use_stderr() { exit::USAGE } else { exit::OK });
        }
    };
    // A benchmark has servers of its own, and must not fill a real cluster by accident.
    if !matches!(cli.command, Command::Bench(_)) {
        cli.globals.default_to_local_node(is_server_given);
    }
    let is_local_key = cli.globals.is_local_key;
    match dispatch(cli) {
        Ok(()) => ExitCode::from(exit::OK),
        Err(error) => {
            let is_revoked =
                is_local_key && matches!(error.downcast_ref(), Some(client::RestError::Problem { status: 401, .. }));
            let hint = "this machine's API key has been revoked or has expired; `usher setup` replaces it";
            let error = if is_revoked { error.context(hint) } else { error };
            print_error(&error);
            ExitCode::from(exit::code(&error))
        }
    }
}

fn dispatch(cli: Cli) -> anyhow::Result<()> {
    let globals = cli.globals;
    match cli.command {
        Command::Setup(args) => block_on(Box::pin(setup::run(*args, globals.output()))),
        Command::Node { config, how } => run::run(&read_config(&config)?, &how),
        Command::MockPsp(args) => {
            run::start_logging(&Log::default())?;
            mock_psp::run(args)
        }
        Command::Demo(args) => block_on(demo::run(args, globals.output())),
        Command::Doctor(args) => block_on(doctor::run(args, &globals)),
        Command::Ping => block_on(ping::run(&globals)),
        Command::Watch(args) => block_on(watch::run(args, &globals)),
        Command::Top(args) => block_on(top::run(args, &globals)),
        Command::Bench(args) => block_on(bench::run(*args, globals.key.clone(), globals.output())),
        Command::Cluster(command) => block_on(cluster::run(command, &globals)),
        Command::Backup(command) => block_on(backup::run(*command, &globals)),
        Command::Plan(command) => block_on(plans::plan(command, &globals)),
        Command::Event(command) => block_on(catalogue::event(command, &globals)),
        Command::Showtime(command) => block_on(catalogue::showtime(command, &globals)),
        Command::Queue(command) => block_on(queues::queue(command, &globals)),
        Command::Voucher(command) => block_on(vouchers::voucher(command, &globals)),
        Command::Member(command) => block_on(accounts::member(command, &globals)),
        Command::Key(command) => block_on(keys::key(command, &globals)),
        Command::Export(args) => block_on(export::export(&args, &globals)),
        Command::Audit(command) => block_on(audit::audit(command, &globals)),
        Command::Client(command) => block_on(clients::client(command, &globals)),
        Command::Mails(args) => block_on(accounts::mails(&args, &globals)),
        Command::Payments(command) => block_on(payments::payments(command, &globals)),
        Command::Completions { shell } => {
            clap_complete::generate(shell, &mut Cli::command(), "usher", &mut std::io::stdout());
            Ok(())
        }
        Command::ManPages { folder } => std::fs::create_dir_all(&folder)
            .and_then(|()| clap_mangen::generate_to(Cli::command(), &folder))
            .with_context(|| folder.display().to_string()),
    }
}

/// The version that `usher --version` prints.
pub(crate) fn version() -> Option<String> {
    Cli::command().get_version().map(str::to_owned)
}

/// Reads a node's configuration, with overrides from the environment.
pub(crate) fn read_config(file: &std::path::Path) -> anyhow::Result<Config> {
    Ok(config::load(file, std::env::vars())?)
}

fn block_on(work: impl Future<Output = anyhow::Result<()>>) -> anyhow::Result<()> {
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(work)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clap_definitions_are_valid() {
        Cli::command().debug_assert();
    }

    #[test]
    fn global_options_are_accepted_in_any_position() {
        for line in [
            "usher --server http://a:1 --key k --json cluster status",
            "usher cluster status --json --key k --server http://a:1",
        ] {
            let cli = Cli::try_parse_from(line.split(' ')).unwrap();
            assert_eq!(cli.globals.server.to_string(), "http://a:1");
            assert_eq!(cli.globals.key.as_deref(), Some("k"));
            assert!(cli.globals.json);
        }
    }

    #[test]
    fn usage_errors_are_rejected() {
        for line in [
            "usher",
            "usher nodes",
            "usher node",
            "usher --server localhost cluster status",
            "usher cluster promote",
            "usher cluster promote",
            "usher cluster restore --from a",
            "usher cluster recover a",
            "usher setup --join 10.0.0.1:8180",
            "usher setup --join 10.0.0.1:8180 usj_0 --domain tickets.example",
            "usher setup --domain tickets.example --no-domain",
            "usher setup --endpoint https://s3.example",
        ] {
            assert!(Cli::try_parse_from(line.split(' ')).is_err(), "{line}");
        }
    }

    #[test]
    fn the_lab_writes_valid_configurations_without_rate_limits() {
        let folder = tempfile::tempdir().unwrap();
        let settings = "[storage]\nsnapshot_log_bytes = 1000000\n[rates]\norganization = [9, 1]\n";
        let ports = lab::local::free_ports(3).unwrap();
        lab::local::LocalCluster::prepare(folder.path(), &ports, settings).unwrap();
        for (node, ports) in (1..).zip(&ports) {
            let file = folder.path().join(format!("node-{node}/config.toml"));
            let config = config::load(&file, std::iter::empty()).unwrap();
            assert_eq!(config.http.listen.port(), ports.http);
            assert_eq!(config.public_urls().len(), 3);
            assert_eq!(config.storage.snapshot_log_bytes, 1_000_000);
            assert_eq!(config.rates, config::Rates { organization: [9, 1], ..config::Rates::OFF });
        }
    }
}
