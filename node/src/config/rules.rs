//! What makes a configuration wrong: every rule names the key, the value and what is allowed; all are told at once.
//! Deliberately not here: what only the machine can tell (ports, files, clocks), which start-up and `doctor` check.

use std::path::Path;

use super::{Config, Mistakes, ProviderKind, Security};

/// Shortest heartbeat: below it a node does little else.
const HEARTBEAT_MIN_MS: u64 = 10;
/// Addresses in `cluster.nodes`. The leader tries those that have not joined every few seconds.
const NODES_MAX: usize = 9;
/// Smallest distance between snapshots.
const SNAPSHOT_BYTES_MIN: u64 = 64 << 10;
/// Smallest memory that a node starts in.
const MEMORY_MIN_BYTES: u64 = 64 << 20;
const THREADS_MAX: usize = 64;

struct Checked(Vec<String>);

impl Checked {
    fn rule(&mut self, holds: bool, key: &str, value: impl std::fmt::Display, rule: &str) {
        if !holds {
            self.0.push(format!("{key} = {value}: {rule}"));
        }
    }
}

/// Checks every rule.
pub(super) fn check(config: &Config) -> Result<(), Mistakes> {
    let mut c = Checked(Vec::new());
    node_and_http(config, &mut c);
    clients(config, &mut c);
    peers(config, &mut c);
    cluster(config, &mut c);
    bounds(config, &mut c);
    payments(config, &mut c);
    mail(config, &mut c);
    sms(config, &mut c);
    push(config, &mut c);
    wallets(config, &mut c);
    networks("webhooks.allowed_networks", &config.webhooks.allowed_networks, &mut c);
    let days = config.tokens.signing_key_days;
    c.rule((1..=3_650).contains(&days), "tokens.signing_key_days", days, "1 to 3650");
    let days = config.accounts.audit_days;
    c.rule((1..=3_650).contains(&days), "accounts.audit_days", days, "1 to 3650");
    let fonts = &config.tickets.fonts_dir;
    c.rule(fonts.as_os_str().is_empty() || fonts.is_dir(), "tickets.fonts_dir", fonts.display(), "must be a folder");
    if c.0.is_empty() { Ok(()) } else { Err(Mistakes(c.0)) }
}

fn node_and_http(config: &Config, c: &mut Checked) {
    let node = &config.node;
    c.rule(!node.data_dir.as_os_str().is_empty(), "node.data_dir", "\"\"", "must be a folder");
    c.rule(node.worker_threads <= THREADS_MAX, "node.worker_threads", node.worker_threads, "at most 64");
    let http = &config.http;
    c.rule(
        http.listen.port() != config.peers.listen.port() || http.listen.ip() != config.peers.listen.ip(),
        "http.listen",
        http.listen,
        "must differ from peers.listen",
    );
    c.rule(
        !http.listen.ip().is_unspecified() || !http.advertise.is_empty(),
        "http.advertise",
        "\"\"",
        "is required if http.listen is a wildcard address",
    );
    let given = Some(("http.advertise", &http.advertise)).filter(|(_, url)| !url.is_empty());
    let public = http.public_urls.iter().map(|url| ("http.public_urls", url));
    let allowed = http.allowed_origins.iter().map(|url| ("http.allowed_origins", url));
    for (key, url) in given.into_iter().chain(public).chain(allowed) {
        c.rule(
            is_base_url(url),
            key,
            url,
            "must be http:// or https:// with a host and optionally a port, and nothing after it",
        );
    }
}

fn networks(key: &str, networks: &[String], c: &mut Checked) {
    for network in networks {
        if let Err(rule) = network.parse::<api::Network>() {
            c.rule(false, key, format!("{network:?}"), rule);
        }
    }
}

/// Who may be in front of the node, and what it shows to clients itself.
fn clients(config: &Config, c: &mut Checked) {
    let http = &config.http;
    networks("http.trusted_proxies", &http.trusted_proxies, c);
    let is_name = |name: &str| !name.is_empty() && name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
    c.rule(is_name(&http.proxy_header), "http.proxy_header", &http.proxy_header, "must be the name of a header");
    let files = [("http.tls_cert", &http.tls_cert), ("http.tls_key", &http.tls_key)];
    let is_given = files.iter().any(|(_, file)| !file.as_os_str().is_empty());
    for (key, file) in files.into_iter().filter(|_| is_given) {
        c.rule(file.is_file(), key, file.display(), "set both tls_cert and tls_key to readable files, or neither");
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
        let told = format!("[{requests}, {within_s}]");
        c.rule((1..=86_400).contains(&within_s), key, told, "the second number must be 1 to 86400 seconds");
    }
}

fn is_base_url(url: &str) -> bool {
    let url = url.strip_suffix('/').unwrap_or(url);
    let authority = url.strip_prefix("http://").or_else(|| url.strip_prefix("https://"));
    authority.is_some_and(|a| !a.is_empty() && !a.contains(['/', '?', '#', '@']) && !a.contains(char::is_whitespace))
}

fn is_host_and_port(address: &str) -> bool {
    address
        .rsplit_once(':')
        .is_some_and(|(host, port)| !host.is_empty() && port.parse::<u16>().is_ok_and(|port| port > 0))
}

fn peers(config: &Config, c: &mut Checked) {
    let peers = &config.peers;
    let address = config.peer_address();
    c.rule(is_host_and_port(&address), "peers.advertise", format!("{address:?}"), "must be a host and a port");
    c.rule(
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
        c.rule(!missing, key, "\"\"", "set all of tls_ca, tls_cert and tls_key, or none of them");
        c.rule(file.as_os_str().is_empty() || file.is_file(), key, file.display(), "must be a readable file");
    }
}

fn cluster(config: &Config, c: &mut Checked) {
    let cluster = &config.cluster;
    c.rule(cluster.secret_file != Path::new(""), "cluster.secret_file", "\"\"", "must be a file");
    for former in &cluster.former_secrets {
        let rule = "needs `until`, the last day on which it is valid, such as 2027-03-31, or a time, such as \
            2027-03-31T18:00:00Z";
        c.rule(former.until_ms().is_some(), "cluster.former_secrets", former.file.display(), rule);
    }
    for address in &cluster.nodes {
        let is_peer_address = is_host_and_port(address) && !address.contains('/');
        c.rule(is_peer_address, "cluster.nodes", format!("{address:?}"), "must be a host and a port");
    }
    let count = cluster.nodes.len();
    c.rule(count <= NODES_MAX, "cluster.nodes", format!("{count} addresses"), &format!("must be at most {NODES_MAX}"));
    c.rule(
        cluster.heartbeat_ms >= HEARTBEAT_MIN_MS && cluster.heartbeat_ms <= cluster.election_min_ms / 3,
        "cluster.heartbeat_ms",
        cluster.heartbeat_ms,
        "must be from 10 to a third of election_min_ms",
    );
    c.rule(
        cluster.election_min_ms < cluster.election_max_ms && cluster.election_max_ms <= 60_000,
        "cluster.election_min_ms",
        format!("{}, election_max_ms = {}", cluster.election_min_ms, cluster.election_max_ms),
        "the first must be less than the second, and the second at most 60000",
    );
    c.rule(
        cluster.request_deadline_ms >= 2 * cluster.election_max_ms && cluster.request_deadline_ms <= 60_000,
        "cluster.request_deadline_ms",
        cluster.request_deadline_ms,
        "must be from twice election_max_ms to 60000",
    );
}

fn bounds(config: &Config, c: &mut Checked) {
    let storage = &config.storage;
    c.rule(
        storage.snapshot_log_bytes >= SNAPSHOT_BYTES_MIN,
        "storage.snapshot_log_bytes",
        storage.snapshot_log_bytes,
        "at least 65536",
    );
    c.rule(storage.copy_bytes_max >= 64 << 20, "storage.copy_bytes_max", storage.copy_bytes_max, "at least 67108864");
    let memory = &config.memory;
    c.rule(
        memory.limit_bytes == 0 || memory.limit_bytes >= MEMORY_MIN_BYTES,
        "memory.limit_bytes",
        memory.limit_bytes,
        "0 or at least 67108864",
    );
    c.rule(
        memory.warn_percent > 0 && memory.warn_percent < memory.refuse_percent && memory.refuse_percent <= 100,
        "memory.warn_percent",
        format!("{}, refuse_percent = {}", memory.warn_percent, memory.refuse_percent),
        "must be more than 0 and less than refuse_percent, which must be at most 100",
    );
    let filter = config.log.level.parse::<tracing_subscriber::EnvFilter>();
    c.rule(filter.is_ok(), "log.level", format!("{:?}", config.log.level), "must be a level or a filter");
    let limits = &config.limits;
    c.rule(limits.connections_max > 0, "limits.connections_max", limits.connections_max, "at least 1");
    c.rule(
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
        c.rule(share > 0, key, share, "at least 1");
    }
    c.rule(limits.drain_seconds <= 600, "limits.drain_seconds", limits.drain_seconds, "at most 600");
}

fn payments(config: &Config, c: &mut Checked) {
    let payments = &config.payments;
    for least in &payments.least_amount {
        let is_amount = api::payments::Payments::amount(least).is_some();
        c.rule(is_amount, "payments.least_amount", format!("{least:?}"), "must be amounts such as \"0.50 EUR\"");
    }
    let (url, is_stripe) = (&payments.provider_url, payments.provider == ProviderKind::Stripe);
    let is_here = |host: &str| host == "localhost" || host.parse::<std::net::IpAddr>().is_ok_and(|ip| ip.is_loopback());
    let in_clear = |url: &str| url.parse::<client::Address>().is_ok_and(|to| !to.tls && !is_here(&to.host));
    let stripe = &payments.stripe_url;
    let rule = "must be https://, or http:// to this machine (localhost)";
    c.rule(is_base_url(stripe) && !in_clear(stripe), "payments.stripe_url", stripe, rule);
    if url.is_empty() && !is_stripe {
        return;
    }
    let rule = "must be empty for Stripe, or https://, or http:// to this machine (localhost)";
    c.rule(!(is_stripe && in_clear(url)), "payments.provider_url", url, rule);
    c.rule(
        url.is_empty() || is_base_url(url),
        "payments.provider_url",
        url,
        "must be http:// or https:// with a host and optionally a port",
    );
    let name = &payments.method;
    let plain = !name.is_empty() && name.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'_');
    c.rule(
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
        c.rule(!file.as_os_str().is_empty(), key, "\"\"", "must be a file if there is a payment provider");
    }
}

fn mail(config: &Config, c: &mut Checked) {
    let mail = &config.mail;
    if mail.server.is_empty() {
        return;
    }
    let here = mail.server == "localhost" || mail.server.parse::<std::net::IpAddr>().is_ok_and(|ip| ip.is_loopback());
    let clear = mail.security == Security::None;
    c.rule(
        here || !clear,
        "mail.security",
        "\"none\"",
        "is allowed only for a mail server on this machine (localhost)",
    );
    c.rule(mail.port > 0, "mail.port", mail.port, "must be a port");
    let address = |text: &str| text.parse::<lettre::message::Mailbox>().is_ok();
    let rule = "must be an address such as \"Box office <tickets@example.org>\"";
    c.rule(address(&mail.sender), "mail.sender", format!("{:?}", mail.sender), rule);
    let reply_to = &mail.reply_to;
    c.rule(reply_to.is_empty() || address(reply_to), "mail.reply_to", format!("{reply_to:?}"), rule);
    let password = !mail.password_file.as_os_str().is_empty();
    let together = "set both user and password_file, or neither";
    c.rule(password != mail.user.is_empty(), "mail.user", format!("{:?}", mail.user), together);
    let rate = mail.letters_per_second;
    c.rule((1..=1_000).contains(&rate), "mail.letters_per_second", rate, "1 to 1000");
    for (key, rate) in [
        ("mail.letters_per_second_to_one_provider", mail.letters_per_second_to_one_provider),
        ("mail.letters_per_second_of_one_organization", mail.letters_per_second_of_one_organization),
    ] {
        c.rule(rate <= 1_000, key, rate, "0 to 1000");
    }
}

fn wallets(config: &Config, c: &mut Checked) {
    let wallets = &config.wallets;
    let is_apple = wallets.apple_push_url.parse::<client::Address>().is_ok_and(|address| address.tls);
    c.rule(is_apple, "wallets.apple_push_url", &wallets.apple_push_url, "must be https:// and a host, without a path");
    for (key, url) in [
        ("wallets.google_api_url", &wallets.google_api_url),
        ("wallets.google_token_url", &wallets.google_token_url),
        ("wallets.google_save_url", &wallets.google_save_url),
    ] {
        let is_safe = client::Address::with_path(url)
            .is_ok_and(|(to, _)| to.tls || ["localhost", "127.0.0.1", "::1"].contains(&to.host.as_str()));
        c.rule(is_safe, key, url, "must be https://, or http:// to this machine (localhost)");
    }
}

fn sms(config: &Config, c: &mut Checked) {
    let sms = &config.sms;
    if sms.url.is_empty() {
        return;
    }
    let rest = sms.url.split_once("://").map_or("", |(_, rest)| rest);
    let host = rest.split(['/', '?', ':']).next().unwrap_or_default();
    let here = host == "localhost" || host.parse::<std::net::IpAddr>().is_ok_and(|ip| ip.is_loopback());
    let is_url = sms.url.starts_with("https://") || here && sms.url.starts_with("http://");
    let plain = !host.is_empty() && sms.url.bytes().all(|b| b.is_ascii_graphic()) && !sms.url.contains(['@', '#']);
    c.rule(is_url && plain, "sms.url", &sms.url, "must be https://, or http:// to this machine (localhost)");
    let is_method = ["POST", "PUT", "GET"].contains(&&*sms.method);
    c.rule(is_method, "sms.method", format!("{:?}", sms.method), "must be POST, PUT or GET");
    for header in &sms.headers {
        let (name, value) = header.split_once(": ").unwrap_or_default();
        let is_name = !name.is_empty() && name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
        let is_whole = is_name && !value.is_empty() && value.bytes().all(|b| b.is_ascii_graphic() || b == b' ');
        c.rule(is_whole, "sms.headers", format!("{header:?}"), "must be a name, a colon, a space and a value");
    }
    let asks = sms.headers.iter().any(|header| header.contains("{secret}"));
    let file = &sms.secret_file;
    let together = "use both secret_file and {secret} in a header, or neither";
    c.rule(asks != file.as_os_str().is_empty(), "sms.secret_file", file.display(), together);
    let says = |placeholder: &str| sms.body.contains(placeholder) || sms.url.contains(placeholder);
    c.rule(
        says("{number}") && says("{text}"),
        "sms.body",
        format!("{:?}", sms.body),
        "must contain {number} and {text}",
    );
    let rate = sms.messages_per_second;
    c.rule((1..=1_000).contains(&rate), "sms.messages_per_second", rate, "1 to 1000");
}

fn push(config: &Config, c: &mut Checked) {
    let push = &config.push;
    let is_contact = push.contact.strip_prefix("mailto:").is_some_and(|address| address.contains('@'))
        || push.contact.strip_prefix("https://").is_some_and(|rest| !rest.is_empty());
    let rule = "must be mailto: with an address, or https:// with a page";
    c.rule(push.contact.is_empty() || is_contact, "push.contact", format!("{:?}", push.contact), rule);
    for service in &push.services {
        let (host, port) = service.split_once(':').unwrap_or((service.as_str(), "443"));
        let name = host.strip_prefix("*.").unwrap_or(host);
        let is_host = !name.is_empty() && name.bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'.'));
        let rule = "must be a host such as push.example or *.push.example, optionally with a port";
        c.rule(is_host && port.parse::<u16>().is_ok(), "push.services", format!("{service:?}"), rule);
    }
}

#[cfg(test)]
mod tests {
    use super::super::FormerSecret;
    use super::*;

    fn mistakes(change: impl FnOnce(&mut Config)) -> Vec<String> {
        let mut config = Config::default();
        change(&mut config);
        check(&config).map_or_else(|Mistakes(found)| found, |()| Vec::new())
    }

    #[test]
    fn the_defaults_are_right() {
        assert_eq!(check(&Config::default()), Ok(()));
    }

    #[test]
    fn all_broken_rules_are_told_with_key_and_value() {
        let found = mistakes(|c| {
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
        let keys: Vec<&str> = found.iter().map(|m| m.split(" = ").next().unwrap()).collect();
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
        assert!(found.iter().any(|m| m.contains("200")), "{found:?}");
    }

    #[test]
    fn nodes_that_join_by_themselves_are_a_few_peer_addresses() {
        let with = |nodes: &[&str]| mistakes(|c| c.cluster.nodes = nodes.iter().map(ToString::to_string).collect());
        assert_eq!(with(&["node1.internal:8180", "[::1]:8180"]), [""; 0]);
        assert_eq!(with(&["node1.internal", "http://node1.internal:8080", ":8180"]).len(), 3);
        assert_eq!(with(&["node1.internal:8180"; NODES_MAX + 1]).len(), 1);
    }

    #[test]
    fn a_former_secret_needs_a_date() {
        let with = |until: Option<&str>| {
            let until = until.map(|text| text.parse().unwrap());
            mistakes(|c| c.cluster.former_secrets = vec![FormerSecret { file: "old.secret".into(), until }])
        };
        for good in ["2027-03-31", "2027-03-31T18:00:00Z", "2027-03-31T18:00:00+02:00"] {
            assert_eq!(with(Some(good)), Vec::<String>::new());
        }
        for bad in [None, Some("18:00:00"), Some("2027-03-31T18:00:00")] {
            assert!(with(bad)[0].starts_with("cluster.former_secrets = old.secret: needs `until`"), "{bad:?}");
        }
    }

    #[test]
    fn passwords_and_letters_go_encrypted_to_other_machines() {
        let to = |server: &str, security| {
            mistakes(|c| {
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
        assert!(mistakes(|c| c.mail.server = "localhost".to_owned())[0].starts_with("mail.sender"));
    }

    #[test]
    fn stripe_needs_its_secrets_and_an_encrypted_connection() {
        assert_eq!(mistakes(|c| c.payments.provider = ProviderKind::Stripe).len(), 2);
        let at = |url: &str| {
            mistakes(|c| {
                c.payments.provider = ProviderKind::Stripe;
                c.payments.provider_url = url.to_owned();
                (c.payments.provider_key_file, c.payments.webhook_secret_file) = ("key".into(), "secret".into());
            })
        };
        for good in ["", "https://proxy.example", "http://127.0.0.1:1"] {
            assert_eq!(at(good), Vec::<String>::new());
        }
        let in_clear = mistakes(|c| c.payments.stripe_url = "http://proxy.example".to_owned());
        assert!(in_clear[0].starts_with("payments.stripe_url"));
        assert!(at("http://proxy.example")[0].starts_with("payments.provider_url"));
    }

    type Change<'c> = &'c dyn Fn(&mut Config);

    #[test]
    fn a_gateway_is_asked_in_secret_and_told_who_and_what() {
        let with = |change: &dyn Fn(&mut Config)| {
            mistakes(|c| {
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
            let found = with(change);
            assert!(found.len() == 1 && found[0].starts_with(key), "{key}: {found:?}");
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
