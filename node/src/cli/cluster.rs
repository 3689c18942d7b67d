//! `usher cluster`: create a cluster, show its status, change its membership and back it up. These are REST calls to a
//! running node, except for `restore` and `recover`, which are in `offline`.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context;
use clap::Subcommand;
use client::{Address, Method, NegativeResult, RestClient, RestError, promote_when_ready, table, text};
use serde_json::{Value, json};

use super::catalogue::cells;
use super::download::Download;
use super::{Globals, nodes, offline};
use crate::config::{Config, read_secret};

/// Long enough for a new node to catch up with a large state.
const CATCH_UP_TIMEOUT: Duration = Duration::from_mins(10);

/// The subcommands of `usher cluster`.
#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Create a cluster on the new node that runs with this configuration, and print the first API key. It is shown
    /// only once.
    Init {
        /// The new node's configuration.
        #[arg(long, value_name = "FILE")]
        config: PathBuf,
        /// The first organization's name.
        #[arg(long, default_value = "My organization")]
        organization: String,
    },
    /// Create an API key with all scopes, when you have no other. Needs the cluster secret instead of a key.
    NewKey {
        /// The configuration of a node that runs on this machine.
        #[arg(long, value_name = "FILE")]
        config: PathBuf,
        /// A name for the key.
        #[arg(long, default_value = "created with the cluster secret")]
        name: String,
        /// The id of the organization that the key acts for; by default the first.
        #[arg(long, value_name = "ID")]
        organization: Option<String>,
    },
    /// Add the new node that runs with this configuration to the cluster of --server, as a voter once it has caught up.
    Join {
        /// The new node's configuration.
        #[arg(long, value_name = "FILE")]
        config: PathBuf,
        /// Add the node as a learner, without a vote.
        #[arg(long)]
        learner: bool,
    },
    /// Show the nodes: their roles, who leads, who is down or out of service, and how far each has caught up.
    Status {
        /// Exit with 1 if there is no leader, a node is not up, or a disk is nearly full.
        #[arg(long)]
        check: bool,
    },
    /// Add a running new node as a learner, by its peer address (host:port).
    Add {
        /// The new node's peers.advertise.
        address: String,
    },
    /// Make a learner a voter.
    Promote {
        /// The node's id, its first four or more digits, or its host name or address.
        node: String,
    },
    /// Remove a node from the cluster. Its id is never used again.
    Remove {
        /// The node's id, its first four or more digits, or its host name or address.
        node: String,
    },
    /// Take a node out of service: it hands over leadership and load balancers stop using it. The node keeps its data
    /// up to date.
    Drain {
        /// The node's id, its first four or more digits, or its host name or address.
        node: String,
        /// Put the node back into service.
        #[arg(long)]
        undo: bool,
    },
    /// Transfer leadership to another node.
    TransferLeader {
        /// The node's id, its first digits, or its host name; by default the follower that has caught up furthest.
        #[arg(long, value_name = "NODE")]
        to: Option<String>,
    },
    /// Compare cluster time with the nodes' clocks, and show what setting it to their time would do.
    Time {
        /// Set it, forward or back, if the clocks show this date in UTC.
        #[arg(long, value_name = "YYYY-MM-DD")]
        set: Option<String>,
    },
    /// Read all files of the archive on this node, repair them from the others, and list those that no node has.
    Archive {
        /// Give up the files that no node has, so that lists, exports and erasures work without their contents.
        #[arg(long)]
        give_up: bool,
    },
    /// List the operators.
    Operators,
    /// Make a user an operator.
    AddOperator {
        /// The user's id, as in `usher member list`.
        user: String,
    },
    /// Take away a user's operator role.
    RemoveOperator {
        /// The user's id.
        user: String,
    },
    /// Turn off the second factor of a user who has lost their app and recovery codes. Verify their identity first.
    ResetSecondFactor {
        /// The account's e-mail address.
        email: String,
    },
    /// Write a consistent, verified copy of all data to a file.
    Backup {
        /// The file to write; it must not exist yet.
        file: PathBuf,
    },
    /// Create a one-node cluster from a backup, in an empty data folder. Then start the node and let others join.
    Restore(offline::RestoreArgs),
    /// Save a stopped node's data as a backup, for when the majority of a cluster is lost for good.
    Recover {
        /// The backup file to write; it must not exist yet.
        file: PathBuf,
        /// The node's configuration.
        #[arg(long, value_name = "FILE")]
        config: PathBuf,
        /// Include entries that the node had synced without learning whether a majority had them.
        #[arg(long)]
        with_unconfirmed: bool,
    },
}

pub(super) async fn run(command: Command, globals: &Globals) -> anyhow::Result<()> {
    match command {
        Command::Init { config, organization } => {
            print_key(&config, "/api/v1/cluster/init", &json!({"organization": organization}), "key", globals).await
        }
        Command::NewKey { config, name, organization } => {
            print_key(
                &config,
                "/api/v1/cluster/keys",
                &json!({"name": name, "organization": organization}),
                "secret",
                globals,
            )
            .await
        }
        Command::Archive { give_up } => super::archive::run(give_up, globals).await,
        Command::Join { config, learner } => join(&config, learner, globals).await,
        Command::Status { check } => nodes::status(check, globals).await,
        Command::Add { address } => {
            let node = globals.rest().post("/api/v1/cluster/nodes", &json!({"address": address})).await?;
            globals.output().result(&node, || {
                let id = text(&node, "id");
                format!("node {id} is a learner; once it has caught up: usher cluster promote {id}")
            });
            Ok(())
        }
        Command::Promote { node } => {
            let node = nodes::resolve(&node, globals).await?;
            let response = globals.rest().post_empty(&format!("/api/v1/cluster/nodes/{node}/promote")).await?;
            globals.output().result(&response, || format!("node {node} is now a voter"));
            Ok(())
        }
        Command::Remove { node } => {
            let node = nodes::resolve(&node, globals).await?;
            let response = globals.rest().delete(&format!("/api/v1/cluster/nodes/{node}")).await?;
            globals.output().result(&response, || {
                format!(
                    "removed node {node} from the cluster; stop it and empty its data folder.\nIf its machine does not \
                     come back, remove its DNS record and its API key (`usher key list`), and add another: fewer \
                     than three nodes survive no failure. `usher setup` prints the join line."
                )
            });
            Ok(())
        }
        Command::Drain { node, undo } => drain(&node, undo, globals).await,
        Command::TransferLeader { to } => transfer_leader(to, globals).await,
        Command::Time { set } => super::time::run(set.as_deref(), globals).await,
        Command::Operators => {
            let operators = globals.rest().list("/api/v1/cluster/operators").await?;
            let head = ["id", "name", "email"];
            let rows: Vec<_> = operators.iter().map(|operator| cells(operator, &head)).collect();
            globals.output().result(&Value::Array(operators), || table(&head, &rows));
            Ok(())
        }
        Command::AddOperator { user } => {
            let made = globals.rest().put_empty(&format!("/api/v1/cluster/operators/{user}")).await?;
            globals.output().result(&made, || format!("{} is now an operator", text(&made, "email")));
            Ok(())
        }
        Command::RemoveOperator { user } => {
            globals.rest().delete(&format!("/api/v1/cluster/operators/{user}")).await?;
            globals.output().result(&Value::Null, || format!("{user} is no longer an operator"));
            Ok(())
        }
        Command::ResetSecondFactor { email } => {
            let response =
                globals.rest().post("/api/v1/cluster/second-factors/reset", &json!({"email": email})).await?;
            globals.output().result(&response, || {
                format!("{email} now signs in with the password alone; we have told them by e-mail")
            });
            Ok(())
        }
        Command::Backup { file } => backup(&file, globals).await,
        Command::Restore(args) => offline::restore(&args, globals),
        Command::Recover { file, config, with_unconfirmed } => {
            offline::recover(&file, &config, with_unconfirmed, globals)
        }
    }
}

/// The HTTP address of the configured node on this machine. With TLS, it is the node's advertised URL, because the host
/// name must match the certificate.
pub(crate) fn local_address(config: &Config) -> Address {
    if config.tls().is_some()
        && let Ok(address) = config.node_url().parse()
    {
        return address;
    }
    let listen = config.http.listen;
    let host = if listen.ip().is_unspecified() { "127.0.0.1".to_owned() } else { listen.ip().to_string() };
    Address { tls: false, host, port: listen.port() }
}

/// Sends a request with the cluster secret to the node on this machine, and prints the API key in the response's
/// `field`.
async fn print_key(config: &Path, path: &str, body: &Value, field: &str, globals: &Globals) -> anyhow::Result<()> {
    let config = super::read_config(config)?;
    let secret = read_secret("cluster.secret_file", &config.cluster.secret_file).map_err(anyhow::Error::msg)?;
    let mut rest = RestClient::new(local_address(&config), None).with_header("x-cluster-secret", &secret);
    let response = rest.post(path, body).await?;
    globals.output().result(&response, || {
        format!(
            "organization  {}\nAPI key       {}\nThe key is shown only once. Use it with --key or USHER_KEY.",
            text(&response, "organization"),
            text(&response, field)
        )
    });
    Ok(())
}

async fn join(config: &Path, learner: bool, globals: &Globals) -> anyhow::Result<()> {
    let (config, output) = (super::read_config(config)?, globals.output());
    let new_node = local_address(&config);
    let alive = RestClient::new(new_node.clone(), None).with_retry_window(Duration::ZERO).get("/healthz").await;
    if let Err(RestError::NoConnection(why)) = alive {
        return Err(NegativeResult(format!("start the new node first (usher node --config …): {why}")).into());
    }
    let mut rest = globals.rest();
    let address = config.peer_address();
    let node = rest.post("/api/v1/cluster/nodes", &json!({"address": address})).await?;
    let id = text(&node, "id");
    output.print_line(format!("{address} has joined as node {id}, a learner"));
    if !learner {
        promote_when_ready(&mut rest, &id, CATCH_UP_TIMEOUT).await?;
    }
    output.result(&json!({"id": id, "voter": !learner}), || {
        if learner {
            format!("once it has caught up: usher cluster promote {id}")
        } else {
            format!("node {id} is now a voter")
        }
    });
    Ok(())
}

async fn drain(node: &str, undo: bool, globals: &Globals) -> anyhow::Result<()> {
    let node = nodes::resolve(node, globals).await?;
    let path = format!("/api/v1/cluster/nodes/{node}/draining");
    let response = globals.rest().put(&path, &json!({"draining": !undo})).await?;
    let state = if undo { "back in service" } else { "out of service" };
    globals.output().result(&response, || format!("node {node} is {state}"));
    Ok(())
}

async fn transfer_leader(to: Option<String>, globals: &Globals) -> anyhow::Result<()> {
    let body = match to {
        Some(node) => json!({"node": nodes::resolve(&node, globals).await?}),
        None => json!({}),
    };
    let response = globals.rest().post("/api/v1/cluster/leader", &body).await?;
    globals.output().result(&response, || "leadership has been transferred".to_owned());
    Ok(())
}

async fn backup(file: &Path, globals: &Globals) -> anyhow::Result<()> {
    let (name, mut rest) = (file.display(), globals.rest());
    let (mut download, bytes) = (Download::create(file)?, std::cell::Cell::new(0));
    download.receive(&mut rest, Method::POST, "/api/v1/cluster/backup", &bytes).await?;
    let (partial_path, bytes) = (download.partial_path(), bytes.get());
    let snapshot = storage::snapshots::open_file(partial_path)
        .with_context(|| format!("{} is incomplete", partial_path.display()))?;
    let index = snapshot.header().last.index;
    let count = |header| rest.last_header(header).and_then(|count| count.parse().ok()).unwrap_or(0);
    let missing = raft::MissingFiles { segments: count("x-segments-missing"), pictures: count("x-pictures-missing") };
    download.keep()?;
    let value = json!({
        "file": name.to_string(), "bytes": bytes, "index": index, "encrypted": snapshot.is_encrypted(),
        "segments_missing": missing.segments, "pictures_missing": missing.pictures,
    });
    globals.output().result(&value, || {
        let mut lines = vec![format!("{name}: {bytes} bytes, up to index {index}, verified")];
        lines.extend(offline::missing_files_warnings(missing));
        lines.extend(snapshot.is_encrypted().then(|| offline::KEEP_THE_SECRET.to_owned()));
        lines.join("\n")
    });
    anyhow::ensure!(missing.segments == 0, NegativeResult(format!("{name} was written, but is incomplete")));
    Ok(())
}
