//! `usher setup --restore`: from a backup and its recovery key to a running node, on a machine that has nothing else.

use std::path::PathBuf;

use anyhow::{Context as _, ensure};
use backup::{Repository, Store};
use clap::Args;
use rustix::fs::Mode;

use super::machine::Machine;
use super::prompt::{Prompt, Question, say};
use super::{SetupArgs, founding, local_key, questions, service};
use crate::cli::{Restoration, RestoreOptions, parse_time};
use crate::config::read_private_file;
use crate::input_error::InputError;

/// While this file exists, the data folder holds a restore that has not been finished.
const UNFINISHED: &str = "restore.unfinished";

#[derive(Debug, Args)]
#[command(next_help_heading = "Restoring a cluster")]
pub(super) struct RestoreArgs {
    #[arg(
        long,
        value_name = "LOCATION",
        help = "Restore a cluster from its backup: s3://BUCKET, s3://BUCKET/FOLDER, or the absolute path of a folder"
    )]
    pub(super) restore: Option<String>,
    /// The base URL of the S3-compatible service. By default that of Amazon S3 in the region.
    #[arg(long, value_name = "URL", requires = "restore")]
    endpoint: Option<String>,
    /// The bucket's region; by default us-east-1.
    #[arg(long, requires = "restore")]
    region: Option<String>,
    /// The id of an access key for the bucket.
    #[arg(long, value_name = "ID", requires = "restore")]
    access_key_id: Option<String>,
    /// The file with that key's secret.
    #[arg(long, value_name = "FILE", requires = "restore")]
    secret_access_key_file: Option<PathBuf>,
    /// Name the bucket in the host name instead of the path, for services that need it.
    #[arg(long, requires = "restore")]
    virtual_host: bool,
    /// The file with the backup's recovery key.
    #[arg(long, value_name = "FILE", requires = "restore")]
    recovery_key_file: Option<PathBuf>,
    /// The moment to restore, such as 2027-03-31T19:30:00+02:00. By default the last one.
    #[arg(long, value_name = "TIME", value_parser = parse_time, requires = "restore")]
    to: Option<u64>,
    /// One of the histories that `usher backup list` shows. By default the one that was being written at the time.
    #[arg(long, value_name = "ID", requires = "restore")]
    history: Option<String>,
    #[command(flatten)]
    options: RestoreOptions,
}

pub(super) async fn restore(
    machine: &mut Machine,
    location: &str,
    args: &SetupArgs,
    prompt: Prompt,
) -> anyhow::Result<()> {
    let request = format!("{location} {:?} {:?}", args.backup.to, args.backup.history);
    if machine.identity.is_some() {
        ensure!(
            std::fs::read_to_string(machine.file(UNFINISHED)).is_ok_and(|unfinished| unfinished == request),
            "{} holds the data of a cluster, so nothing was restored. To replace it with the backup, stop all nodes, \
             move that folder away on each, and run this command again",
            machine.config.node.data_dir.display()
        );
        say("The data has been restored already.");
        machine.apply(machine.plan(), prompt).await?;
    } else {
        let restoration = Box::pin(read_backup(machine, location, &args.backup, prompt)).await?;
        restoration.check_complete(&machine.config.node.data_dir)?;
        let web = questions::web(args, &machine.config, prompt)?;
        let address = questions::address(args, &machine.config, None, prompt)?;
        let mut plan = machine.plan();
        plan.settings.set_web(&web);
        plan.settings.set_address(&address)?;
        plan.settings.set("payments.own_accounts", true);
        plan.secrets = plan.settings.set_secrets(&restoration.secrets().await?)?;
        plan.steps.push(format!("restore {}, with sales closed", restoration.summary()));
        plan.needs_stopped_node = true;
        restoration.caveats().into_iter().for_each(say);
        machine.prepare(plan, prompt).await?;
        // Owner-only permissions: the data contains personal data.
        rustix::process::umask(Mode::RWXG | Mode::RWXO);
        std::fs::write(machine.file(UNFINISHED), request)?;
        say("Restoring the data.");
        for warning in Box::pin(restoration.write(&machine.config)).await? {
            say(format!("WARNING: {warning}"));
        }
        machine.start().await?;
    }
    service::wait_until_ready(&machine.config_file, &machine.config).await?;
    let mut rest = local_key::replace_all(machine).await?;
    founding::wait_for_newest_rules(&mut rest).await
}

pub(super) fn mark_finished(machine: &Machine) -> anyhow::Result<()> {
    let file = machine.file(UNFINISHED);
    if file.exists() { std::fs::remove_file(&file).with_context(|| file.display().to_string()) } else { Ok(()) }
}

async fn read_backup(
    machine: &Machine,
    location: &str,
    args: &RestoreArgs,
    prompt: Prompt,
) -> anyhow::Result<Restoration> {
    let from_file =
        |option, file: &Option<PathBuf>| file.as_ref().map(|file| read_private_file(option, file)).transpose();
    let required =
        |typed: &str| if typed.is_empty() { Err(InputError::Expected("a value")) } else { Ok(typed.to_owned()) };
    let (mut access_key_id, mut secret_access_key) = (args.access_key_id.clone(), String::new());
    if location.trim().starts_with("s3://") {
        let question = Question { option: "--access-key-id", text: "Access key ID for the bucket", default: None };
        access_key_id = Some(prompt.answer(&question, access_key_id.as_deref(), required)?);
        let option = "--secret-access-key-file";
        let given = from_file(option, &args.secret_access_key_file).map_err(anyhow::Error::msg)?;
        let question = Question { option, text: "Secret access key", default: None };
        secret_access_key = prompt.secret(&question, given.as_deref(), required)?;
    }
    let target = api::BackupTargetJson {
        location: location.to_owned(),
        endpoint: args.endpoint.clone(),
        region: args.region.clone(),
        access_key_id,
        virtual_host: args.virtual_host,
    };
    let store = Store::new(&target.to_target()?, &secret_access_key)?;
    let option = "--recovery-key-file";
    let given = from_file(option, &args.recovery_key_file).map_err(anyhow::Error::msg)?;
    let question = Question { option, text: "Recovery key", default: None };
    let key = prompt.secret(&question, given.as_deref(), str::parse)?;
    say("Reading the backup.");
    let repository = Repository::open(store.waiting_out_failures(crate::cli::progress_printer()), key).await?;
    let history = repository.choose_history(args.history.as_deref(), args.to).await?;
    // The temporary folder may be in memory, and too small for a snapshot.
    let data = &machine.config.node.data_dir;
    let scratch = if data.is_dir() { data.clone() } else { std::env::temp_dir() };
    Box::pin(Restoration::prepare(repository, history, args.to, args.options, &scratch)).await
}
