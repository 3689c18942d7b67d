//! Validates a configuration. Every error names the key, the value and what is allowed, and all errors are reported
//! together. Checks that depend on the machine (ports, file contents, clocks) are left to start-up and `doctor`.

use std::path::Path;

use super::message_validation::{check_alerts, check_mail, check_push, check_sms, check_wallets};
use super::{Config, ConfigErrors, ProviderKind};

/// With a shorter heartbeat interval, a node would do little else.
const HEARTBEAT_MIN_MS: u64 = 10;
/// The limit on addresses in `cluster.nodes`. The leader contacts those that have not joined every few seconds.
const NODES_MAX: usize = 9;
/// The smallest amount of log between two snapshots.
const SNAPSHOT_BYTES_MIN: u64 = 64 << 10;
/// A node cannot start with less memory.
const MEMORY_MIN_BYTES: u64 = 64 << 20;
const THREADS_MAX: usize = 64;

pub(super) struct Validator(Vec<String>);

impl Validator {
    pub(super) fn require(&mut self, is_valid: bool, key: &str, value: impl std::fmt::Display, rule: &str) {
        if !is_valid {
            self.0.push(format!("{key} = {value}: {rule}"));
        }
    }
}

pub(crate) fn check(config: &Config) -> Result<(), ConfigErrors> {
    let mut c = Validator(Vec::new());
    check_node_and_http(config, &mut c);
    check_clients(config, &mut c);
    super::https::check(config, &mut c);
    check_peers(config, &mut c);
    check_cluster(config, &mut c);
    check_limits(config, &mut c);
    check_payments(config, &mut c);
    check_mail(config, &mut c);
    check_sms(config, &mut c);
    check_push(config, &mut c);
    check_alerts(config, &mut c);
    check_wallets(config, &mut c);
    check_networks("webhooks.allowed_networks", &config.webhooks.allowed_networks, &mut c);
    let days = config.tokens.signing_key_days;
    c.require((1..=3_650).contains(&days), "tokens.signing_key_days", days, "1 to 3650");
    let days = config.accounts.audit_days;
    c.require((1..=3_650).contains(&days), "accounts.audit_days", days, "1 to 3650");
    let fonts = &config.tickets.fonts_dir;
    c.require(fonts.as_os_str().is_empty() || fonts.is_dir(), "tickets.fonts_dir", fonts.display(), "must be a folder");
    if c.0.is_empty() { Ok(()) } else { Err(ConfigErrors(c.0)) }
}

fn check_node_and_http(config: &Config, c: &mut Validator) {
    let node = &config.node;
    c.require(!node.data_dir.as_os_str().is_empty(), "node.data_dir", "\"\"", "must be a folder");
    c.require(node.worker_threads <= THREADS_MAX, "node.worker_threads", node.worker_threads, "at most 64");
    let http = &config.http;
    c.require(
        http.listen.port() != config.peers.listen.port() || http.listen.ip() != config.peers.listen.ip(),
        "http.listen",
        http.listen,
        "must differ from peers.listen",
    );
    c.require(
        !http.listen.ip().is_unspecified() || !http.advertise.is_empty(),
        "http.advertise",
        "\"\"",
        "is required if http.listen is a wildcard address",
    );
    let given = Some(("http.advertise", &http.advertise)).filter(|(_, url)| !url.is_empty());
    let public = http.public_urls.iter().map(|url| ("http.public_urls", url));
    let allowed = http.allowed_origins.iter().map(|url| ("http.allowed_origins", url));
    for (key, url) in given.into_iter().chain(public).chain(allowed) {
        c.require(
            is_base_url(url),
            key,
            url,
            "must be http:// or https:// with a host and optionally a port, and nothing after it",
        );
    }
}

fn check_networks(key: &str, networks: &[String], c: &mut Validator) {
    for network in networks {
        if let Err(rule) = network.parse::<api::Network>() {
            c.require(false, key, format!("{network:?}"), &rule.to_string());
        }
    }
}

/// Checks the client-facing settings: proxies, TLS and rate limits.
fn check_clients(config: &Config, c: &mut Validator) {
    let http = &config.http;
    check_networks("http.trusted_proxies", &http.trusted_proxies, c);
    let is_name = |name: &str| !name.is_empty() && name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
    c.require(is_name(&http.proxy_header), "http.proxy_header", &http.proxy_header, "must be the name of a header");
    let files = [("http.tls_cert", &http.tls_cert), ("http.tls_key", &http.tls_key)];
    let is_given = files.iter().any(|(_, file)| !file.as_os_str().is_empty());
    for (key, file) in files.into_iter().filter(|_| is_given) {
        c.require(file.is_file(), key, file.display(), "set both tls_cert and tls_key to readable files, or neither");
    }
    let rates = &config.rates;
    for (key, [requests, within_s]) in [
        ("rates.address", rates.address),
        ("rates.holds", rates.holds),
        ("rates.look_ups", rates.look_ups),
        ("rates.sign_ins", rates.sign_ins),
        ("rates.letters", rates.letters),
        ("rates.caller", rates.caller),
        ("rates.organization", rates.organization),
    ] {
        let value = format!("[{requests}, {within_s}]");
        c.require((1..=86_400).contains(&within_s), key, value, "the second number must be 1 to 86400 seconds");
    }
}

pub(crate) fn is_base_url(url: &str) -> bool {
    let url = url.strip_suffix('/').unwrap_or(url);
    let authority = url.strip_prefix("http://").or_else(|| url.strip_prefix("https://"));
    authority.is_some_and(|a| !a.is_empty() && !a.contains(['/', '?', '#', '@']) && !a.contains(char::is_whitespace))
}

fn is_host_and_port(address: &str) -> bool {
    address
        .rsplit_once(':')
        .is_some_and(|(host, port)| !host.is_empty() && port.parse::<u16>().is_ok_and(|port| port > 0))
}

fn check_peers(config: &Config, c: &mut Validator) {
    let peers = &config.peers;
    let address = config.peer_address();
    c.require(is_host_and_port(&address), "peers.advertise", format!("{address:?}"), "must be a host and a port");
    c.require(
        !peers.listen.ip().is_unspecified() || !peers.advertise.is_empty(),
        "peers.advertise",
        "\"\"",
        "is required if peers.listen is a wildcard address",
    );
    let files =
        [("peers.tls_ca", &peers.tls_ca), ("peers.tls_cert", &peers.tls_cert), ("peers.tls_key", &peers.tls_key)];
    let given = files.iter().filter(|(_, file)| !file.as_os_str().is_empty()).count();
    for (key, file) in files {
        let missing = given > 0 && file.as_os_str().is_empty();
        c.require(!missing, key, "\"\"", "set all of tls_ca, tls_cert and tls_key, or none of them");
        c.require(file.as_os_str().is_empty() || file.is_file(), key, file.display(), "must be a readable file");
    }
}

fn check_cluster(config: &Config, c: &mut Validator) {
    let cluster = &config.cluster;
    c.require(cluster.secret_file != Path::new(""), "cluster.secret_file", "\"\"", "must be a file");
    for former in &cluster.former_secrets {
        let rule = "needs `until`, the last day on which it is valid, such as 2027-03-31, or a time, such as \
            2027-03-31T18:00:00Z";
        c.require(former.until_ms().is_some(), "cluster.former_secrets", former.file.display(), rule);
    }
    for address in &cluster.nodes {
        let is_peer_address = is_host_and_port(address) && !address.contains('/');
        c.require(is_peer_address, "cluster.nodes", format!("{address:?}"), "must be a host and a port");
    }
    let count = cluster.nodes.len();
    c.require(
        count <= NODES_MAX,
        "cluster.nodes",
        format!("{count} addresses"),
        &format!("must be at most {NODES_MAX}"),
    );
    c.require(
        cluster.heartbeat_ms >= HEARTBEAT_MIN_MS && cluster.heartbeat_ms <= cluster.election_min_ms / 3,
        "cluster.heartbeat_ms",
        cluster.heartbeat_ms,
        "must be from 10 to a third of election_min_ms",
    );
    c.require(
        cluster.election_min_ms < cluster.election_max_ms && cluster.election_max_ms <= 60_000,
        "cluster.election_min_ms",
        format!("{}, election_max_ms = {}", cluster.election_min_ms, cluster.election_max_ms),
        "the first must be less than the second, and the second at most 60000",
    );
    c.require(
        cluster.request_deadline_ms >= 2 * cluster.election_max_ms && cluster.request_deadline_ms <= 60_000,
        "cluster.request_deadline_ms",
        cluster.request_deadline_ms,
        "must be from twice election_max_ms to 60000",
    );
}

fn check_limits(config: &Config, c: &mut Validator) {
    let storage = &config.storage;
    c.require(
        storage.snapshot_log_bytes >= SNAPSHOT_BYTES_MIN,
        "storage.snapshot_log_bytes",
        storage.snapshot_log_bytes,
        "at least 65536",
    );
    c.require(
        storage.copy_bytes_max >= 64 << 20,
        "storage.copy_bytes_max",
        storage.copy_bytes_max,
        "at least 67108864",
    );
    let memory = &config.memory;
    c.require(
        memory.limit_bytes == 0 || memory.limit_bytes >= MEMORY_MIN_BYTES,
        "memory.limit_bytes",
        memory.limit_bytes,
        "0 or at least 67108864",
    );
    c.require(
        memory.warn_percent > 0 && memory.warn_percent < memory.refuse_percent && memory.refuse_percent <= 100,
        "memory.warn_percent",
        format!("{}, refuse_percent = {}", memory.warn_percent, memory.refuse_percent),
        "must be more than 0 and less than refuse_percent, which must be at most 100",
    );
    let filter = config.log.level.parse::<tracing_subscriber::EnvFilter>();
    c.require(filter.is_ok(), "log.level", format!("{:?}", config.log.level), "must be a level or a filter");
    let limits = &config.limits;
    c.require(limits.connections_max > 0, "limits.connections_max", limits.connections_max, "at least 1");
    c.require(
        limits.live_sockets_max <= limits.connections_max,
        "limits.live_sockets_max",
        limits.live_sockets_max,
        "must be at most connections_max",
    );
    let shares = [
        ("limits.connections_per_address", limits.connections_per_address),
        ("limits.live_sockets_per_address", limits.live_sockets_per_address),
    ];
    for (key, share) in shares {
        c.require(share > 0, key, share, "at least 1");
    }
    c.require(limits.drain_seconds <= 600, "limits.drain_seconds", limits.drain_seconds, "at most 600");
}

fn check_payments(config: &Config, c: &mut Validator) {
    let payments = &config.payments;
    for least in &payments.least_amount {
        let is_amount = api::payments::Payments::parse_amount(least).is_some();
        c.require(is_amount, "payments.least_amount", format!("{least:?}"), "must be amounts such as \"0.50 EUR\"");
    }
    for (key, rate) in [
        ("payments.calls_per_second", payments.calls_per_second),
        ("payments.calls_per_second_to_one_endpoint", payments.calls_per_second_to_one_endpoint),
    ] {
        c.require(rate <= 10_000, key, rate, "0 to 10000");
    }
    let (url, is_stripe) = (&payments.provider_url, payments.provider == ProviderKind::Stripe);
    let is_loopback =
        |host: &str| host == "localhost" || host.parse::<std::net::IpAddr>().is_ok_and(|ip| ip.is_loopback());
    let is_unencrypted = |url: &str| url.parse::<client::Address>().is_ok_and(|to| !to.tls && !is_loopback(&to.host));
    let stripe = &payments.stripe_url;
    let rule = "must be https://, or http:// to this machine (localhost)";
    c.require(is_base_url(stripe) && !is_unencrypted(stripe), "payments.stripe_url", stripe, rule);
    if url.is_empty() && !is_stripe {
        return;
    }
    let rule = "must be empty for Stripe, or https://, or http:// to this machine (localhost)";
    c.require(!(is_stripe && is_unencrypted(url)), "payments.provider_url", url, rule);
    c.require(
        url.is_empty() || is_base_url(url),
        "payments.provider_url",
        url,
        "must be http:// or https:// with a host and optionally a port",
    );
    let name = &payments.method;
    let plain = !name.is_empty() && name.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'_');
    c.require(
        plain && name != "box_office" && name != "free",
        "payments.method",
        format!("{name:?}"),
        "must be lower-case letters, digits and underscores, and not box_office or free",
    );
    let files = [
        ("payments.provider_key_file", &payments.provider_key_file),
        ("payments.webhook_secret_file", &payments.webhook_secret_file),
    ];
    for (key, file) in files {
        c.require(!file.as_os_str().is_empty(), key, "\"\"", "must be a file if there is a payment provider");
    }
}

#[cfg(test)]
mod tests {
    use super::super::{FormerSecret, Security};
    use super::*;

    fn errors_after(change: impl FnOnce(&mut Config)) -> Vec<String> {
        let mut config = Config::default();
        change(&mut config);
        check(&config).map_or_else(|ConfigErrors(errors)| errors, |()| Vec::new())
    }

    #[test]
    fn the_defaults_are_valid() {
        assert_eq!(check(&Config::default()), Ok(()));
    }

    #[test]
    fn all_errors_are_reported_with_key_and_value() {
        let errors = errors_after(|c| {
            c.cluster.heartbeat_ms = 200;
            c.peers.listen = "0.0.0.0:8180".parse().unwrap();
            c.peers.tls_cert = "/nowhere/cert.pem".into();
            c.http.public_urls = vec!["tickets.example".to_owned()];
            c.http.trusted_proxies = vec!["10.0.0.0/33".to_owned()];
            c.http.tls_cert = "/nowhere/cert.pem".into();
            c.rates.holds = [10, 0];
            c.limits.connections_per_address = 0;
            c.log.level = "info,=".to_owned();
            c.memory.warn_percent = 95;
            c.tickets.fonts_dir = "/nowhere".into();
        });
        let keys: Vec<&str> = errors.iter().map(|m| m.split(" = ").next().unwrap()).collect();
        assert_eq!(
            keys,
            [
                "http.public_urls",
                "http.trusted_proxies",
                "http.tls_cert",
                "http.tls_key",
                "rates.holds",
                "peers.advertise",
                "peers.tls_ca",
                "peers.tls_cert",
                "peers.tls_key",
                "cluster.heartbeat_ms",
                "memory.warn_percent",
                "log.level",
                "limits.connections_per_address",
                "tickets.fonts_dir",
            ]
        );
        assert!(errors.iter().any(|m| m.contains("200")), "{errors:?}");
    }

    #[test]
    fn cluster_nodes_must_be_a_few_peer_addresses() {
        let with = |nodes: &[&str]| errors_after(|c| c.cluster.nodes = nodes.iter().map(ToString::to_string).collect());
        assert_eq!(with(&["node1.internal:8180", "[::1]:8180"]), [""; 0]);
        assert_eq!(with(&["node1.internal", "http://node1.internal:8080", ":8180"]).len(), 3);
        assert_eq!(with(&["node1.internal:8180"; NODES_MAX + 1]).len(), 1);
    }

    #[test]
    fn a_former_secret_needs_a_date() {
        let with = |until: Option<&str>| {
            let until = until.map(|text| text.parse().unwrap());
            errors_after(|c| c.cluster.former_secrets = vec![FormerSecret { file: "old.secret".into(), until }])
        };
        for good in ["2027-03-31", "2027-03-31T18:00:00Z", "2027-03-31T18:00:00+02:00"] {
            assert_eq!(with(Some(good)), Vec::<String>::new());
        }
        for bad in [None, Some("18:00:00"), Some("2027-03-31T18:00:00")] {
            assert!(with(bad)[0].starts_with("cluster.former_secrets = old.secret: needs `until`"), "{bad:?}");
        }
    }

    #[test]
    fn a_remote_mail_server_requires_encryption() {
        let to = |server: &str, security| {
            errors_after(|c| {
                c.mail.server = server.to_owned();
                c.mail.security = security;
                c.mail.sender = "tickets@example.org".to_owned();
            })
        };
        for (server, security) in
            [("mail.example.org", Security::Starttls), ("localhost", Security::None), ("127.0.0.1", Security::None)]
        {
            assert_eq!(to(server, security), Vec::<String>::new());
        }
        assert!(to("mail.example.org", Security::None)[0].starts_with("mail.security"));
        assert!(errors_after(|c| c.mail.server = "localhost".to_owned())[0].starts_with("mail.sender"));
    }

    #[test]
    fn stripe_needs_its_secrets_and_an_encrypted_connection() {
        assert_eq!(errors_after(|c| c.payments.provider = ProviderKind::Stripe).len(), 2);
        let at = |url: &str| {
            errors_after(|c| {
                c.payments.provider = ProviderKind::Stripe;
                c.payments.provider_url = url.to_owned();
                (c.payments.provider_key_file, c.payments.webhook_secret_file) = ("key".into(), "secret".into());
            })
        };
        for good in ["", "https://proxy.example", "http://127.0.0.1:1"] {
            assert_eq!(at(good), Vec::<String>::new());
        }
        let in_clear = errors_after(|c| c.payments.stripe_url = "http://proxy.example".to_owned());
        assert!(in_clear[0].starts_with("payments.stripe_url"));
        assert!(at("http://proxy.example")[0].starts_with("payments.provider_url"));
    }

    type Change<'c> = &'c dyn Fn(&mut Config);

    #[test]
    fn invalid_sms_and_push_settings_are_rejected() {
        let with = |change: &dyn Fn(&mut Config)| {
            errors_after(|c| {
                c.sms.url = "https://sms.example/send".to_owned();
                c.sms.body = "to={number}&text={text}".to_owned();
                change(c);
            })
        };
        assert_eq!(with(&|_| ()), Vec::<String>::new());
        assert_eq!(with(&|c| c.sms.url = "http://127.0.0.1:1/?to={number}".to_owned()), Vec::<String>::new());
        let wrong: [(Change, &str); 8] = [
            (&|c| c.sms.url = "http://sms.example/".to_owned(), "sms.url"),
            (&|c| c.sms.url = "https://sms.example/ x".to_owned(), "sms.url"),
            (&|c| c.sms.method = "DELETE".to_owned(), "sms.method"),
            (&|c| c.sms.headers = vec!["x: y\r\nz: 1".to_owned()], "sms.headers"),
            (&|c| c.sms.headers = vec!["authorization: Basic {secret}".to_owned()], "sms.secret_file"),
            (&|c| c.sms.body = "to={number}".to_owned(), "sms.body"),
            (&|c| c.push.contact = "ada@example.org".to_owned(), "push.contact"),
            (&|c| c.push.services = vec!["https://push.example".to_owned()], "push.services"),
        ];
        for (change, key) in wrong {
            let errors = with(change);
            assert!(errors.len() == 1 && errors[0].starts_with(key), "{key}: {errors:?}");
        }
    }

    #[test]
    fn base_urls() {
        for good in ["http://a", "https://tickets.example/", "http://127.0.0.1:8080", "http://[::1]:80"] {
            assert!(is_base_url(good), "{good}");
        }
        for bad in ["", "a", "ftp://a", "http://", "http://a/b", "http://u@a", "http://a b"] {
            assert!(!is_base_url(bad), "{bad}");
        }
    }
}
