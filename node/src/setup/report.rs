//! What the set-up prints at the end: the state of the cluster, and what is left to do.

use std::net::IpAddr;
use std::time::Duration;

use anyhow::Context as _;
use client::{Output, RestClient, items, table, text, timestamp};
use raft::{JoinToken, Secret};
use serde_json::{Value, json};

use super::addresses;
use super::owner::Invitation;
use super::service::Wait;
use crate::cli::{BEFORE_OPENING_SALES, node_problems, node_state};
use crate::config::{Config, read_secrets};

const DNS_TIMEOUT: Duration = Duration::from_secs(5);
const CERTIFICATE_WAIT: Duration = Duration::from_secs(45);

pub(super) async fn print(
    rest: &mut RestClient,
    config: &Config,
    invitation: Option<Invitation>,
    output: Output,
) -> anyhow::Result<()> {
    let domain = &config.https.domain;
    let resolved = if domain.is_empty() { None } else { Some(resolve(domain).await) };
    let certificate = match &resolved {
        Some(resolved) => Some(certificate(rest, !resolved.is_empty()).await?),
        None => None,
    };
    let (status, backup) = (rest.get("/api/v1/cluster").await?, rest.get("/api/v1/cluster/backup/status").await?);
    let are_sales_closed = backup.pointer("/restore/sales_closed") == Some(&Value::Bool(true));
    let cluster = text(&status, "id");
    let secret = Secret::new(read_secrets(&config.cluster)?.newest.as_bytes())?;
    let token = JoinToken::new(&secret, u128::from_str_radix(&cluster, 16)?, client::now_ms())?;
    let (address, expires_at) = (config.peer_address(), timestamp(token.expires_at_ms()));
    let join_line = format!("usher setup --join {address} {token}");
    let value = json!({
        "cluster": cluster, "url": config.home_url(), "nodes": status.get("nodes"), "domain_addresses": resolved,
        "certificate": certificate, "sales_closed": are_sales_closed, "invitation": invitation,
        "join": { "address": address, "token": token.to_string(), "expires_at": expires_at, "command": join_line },
    });
    let mut parts = vec![format!("\nUsher is running for {}.", config.home_url())];
    parts.extend(describe_nodes(&status, &join_line));
    if let Some((resolved, certificate)) = resolved.zip(certificate) {
        let is_here = resolved.iter().any(|ip| addresses::is_own(*ip));
        parts.push(describe_dns(domain, &resolved, is_here, &addresses::own_addresses()));
        parts.push(describe_certificate(&certificate));
    }
    if let Some(Invitation { email, link, expires_at }) = &invitation {
        let day = expires_at.split('T').next().unwrap_or_default();
        parts.push(format!(
            "{email} signs in with this link, which works once, until {day}:\n    {link}\nIf that address is wrong: \
             usher setup --owner EMAIL"
        ));
    }
    if are_sales_closed {
        parts.push(BEFORE_OPENING_SALES.to_owned());
    } else if text(&backup, "condition") == "off" {
        parts.push("There is no backup yet. Set it up in the staff pages, or with `usher backup setup`.".to_owned());
    }
    output.result(&value, || parts.join("\n\n"));
    Ok(())
}

async fn resolve(domain: &str) -> Vec<IpAddr> {
    let found = tokio::time::timeout(DNS_TIMEOUT, tokio::net::lookup_host((domain, 0))).await;
    let mut all: Vec<IpAddr> = found.into_iter().flatten().flatten().map(|address| address.ip()).collect();
    all.sort_unstable();
    all.dedup();
    all
}

/// Waits a little for a certificate that has been ordered, if the order can succeed.
async fn certificate(rest: &mut RestClient, does_resolve: bool) -> anyhow::Result<Value> {
    let mut wait = Wait::up_to(CERTIFICATE_WAIT);
    loop {
        let certificate = rest.get("/api/v1/cluster/certificate").await.context("the certificate's state")?;
        if !does_resolve
            || text(&certificate, "state") != "waiting"
            || !wait.pause("up to 45 s for the certificate").await
        {
            return Ok(certificate);
        }
    }
}

fn describe_nodes(status: &Value, join_line: &str) -> [String; 2] {
    let nodes = items(status, "nodes");
    let row = |node: &Value| vec![text(node, "address"), text(node, "role"), node_state(node).to_owned()];
    let mut rows: Vec<Vec<String>> = nodes.iter().map(row).collect();
    rows.sort();
    let mut lines = vec![table(&["node", "role", "state"], &rows)];
    lines.extend(node_problems(status));
    if nodes.iter().any(|node| node_state(node) == "down") {
        lines.push(
            "If that node is running, let all nodes reach each other's ports in the firewalls. If it is gone for good: \
             usher cluster remove NODE"
                .to_owned(),
        );
    }
    let advice = match nodes.iter().filter(|node| text(node, "role") != "learner").count() {
        1 => {
            "With one node, sales stop when this machine fails. To prevent that, run this as root on two more machines"
        }
        2 => "Run this as root on a third machine",
        4 => "Four nodes survive the loss of one, as three do. Remove one, or run this as root on a fifth machine",
        _ => "To add or replace a machine, run this there as root",
    };
    let join =
        format!("{advice}, within an hour:\n    {join_line}\nKeep that line secret: it gives access to all data.");
    [lines.join("\n"), join]
}

fn describe_dns(domain: &str, resolved: &[IpAddr], is_here: bool, own: &[IpAddr]) -> String {
    let list = resolved.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
    if is_here {
        return format!("{domain} leads to {list}, which includes this machine.");
    }
    let record = |ip: &IpAddr| format!("    {domain}.  {}  {ip}", if ip.is_ipv4() { "A" } else { "AAAA" });
    let mut records: Vec<String> = own.iter().filter(|ip| addresses::is_public(**ip)).map(record).collect();
    if !own.iter().any(|ip| ip.is_ipv4() && addresses::is_public(*ip)) {
        records.insert(0, format!("    {domain}.  A  (the public address that leads to this machine)"));
    }
    let finding = if resolved.is_empty() {
        format!("{domain} is not in the DNS yet. Add")
    } else {
        format!("{domain} leads to {list}. Unless one of these is forwarded to this machine, add")
    };
    format!(
        "{finding} this at your DNS provider, and open the ports 80 and 443:\n{}\nIf the name is wrong: usher setup \
         --domain NAME",
        records.join("\n")
    )
}

fn describe_certificate(certificate: &Value) -> String {
    let (expires_at, error) = (text(certificate, "expires_at"), text(certificate, "error"));
    let retry = format!("{} Usher keeps trying; `usher setup` shows how it is going.", text(certificate, "remedy"));
    let retry = retry.trim_start();
    match (text(certificate, "state").as_str(), expires_at.is_empty()) {
        ("valid", _) => format!("The certificate is valid until {expires_at}, and is renewed automatically."),
        ("off", _) => "The node was started without this domain, and gets no certificate: restart it.".to_owned(),
        ("failing", false) => {
            format!("The certificate expires at {expires_at} and cannot be renewed: {error}\n{retry}")
        }
        ("failing", true) => format!("There is NO certificate yet, so browsers cannot connect: {error}\n{retry}"),
        _ => format!("There is NO certificate yet, so browsers cannot connect. {retry}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_missing_dns_records_are_named() {
        let ips = |all: &[&str]| all.iter().map(|ip| ip.parse().unwrap()).collect::<Vec<IpAddr>>();
        let missing = describe_dns("t.example", &[], false, &ips(&["10.0.0.1", "203.0.113.5", "2001:db8::5"]));
        assert!(missing.contains("t.example.  A  203.0.113.5\n    t.example.  AAAA  2001:db8::5\n"), "{missing}");
        assert!(missing.contains("not in the DNS yet") && !missing.contains("10.0.0.1"), "{missing}");
        let behind_nat = describe_dns("t.example", &ips(&["203.0.113.5"]), false, &ips(&["10.0.0.1"]));
        assert!(behind_nat.contains("leads to 203.0.113.5. Unless") && behind_nat.contains("(the public address"));
    }
}
