//! A configuration as the set-up edits, writes and shares it: only the settings that differ from their defaults.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};

use backup::ClusterSecrets;
use client::{Address, timestamp};
use toml::{Table, Value};

use super::addresses::PeerAddress;
use super::questions::Web;
use crate::config::{self, Config};

const HEADER: &str = "# Written by `usher setup`, which keeps the settings that you add here.\n\
    # /usr/share/doc/usher/config.toml explains every setting.\n\n";
/// The sections and keys that describe one machine. A joining machine gets all others.
const MACHINE_SETTINGS: [&str; 12] = [
    "node",
    "peers",
    "memory",
    "http.listen",
    "http.advertise",
    "http.tls_cert",
    "http.tls_key",
    "cluster.secret_file",
    "cluster.former_secrets",
    "log.requests_file",
    "alerts.accept_single_node",
    "tickets.fonts_dir",
];
/// Shared, unless the joining machine has its own.
const PUBLIC_LISTENERS: [&str; 2] = ["https.listen", "https.redirect_listen"];

#[derive(Debug, Clone, PartialEq, Default)]
pub(super) struct Settings(Table);

fn defaults() -> Table {
    Table::try_from(Config::default()).unwrap_or_default()
}

/// Every value, under its `section.key`.
fn entries(table: &Table) -> impl Iterator<Item = (String, &Value)> {
    table.iter().flat_map(|(section, keys)| {
        keys.as_table().into_iter().flatten().map(move |(key, value)| (format!("{section}.{key}"), value))
    })
}

fn get<'a>(table: &'a Table, name: &str) -> Option<&'a Value> {
    let (section, key) = name.split_once('.')?;
    table.get(section)?.get(key)
}

fn is_shared(name: &str) -> bool {
    !MACHINE_SETTINGS.iter().any(|own| *own == name || name.split_once('.').is_some_and(|(section, _)| section == *own))
}

impl Settings {
    /// Fails if a key is unknown or has the wrong type.
    pub(super) fn parse(text: &str) -> anyhow::Result<Self> {
        config::parse(text, std::iter::empty())?;
        Ok(Self::from_table(&text.parse()?, |_| true))
    }

    /// What a joining machine takes over from this configuration.
    pub(super) fn shared(config: &Config) -> anyhow::Result<Self> {
        Ok(Self::from_table(&Table::try_from(config)?, is_shared))
    }

    fn from_table(table: &Table, is_wanted: impl Fn(&str) -> bool) -> Self {
        let mut settings = Self::default();
        for (name, value) in entries(table).filter(|(name, _)| is_wanted(name)) {
            settings.set(&name, value.clone());
        }
        settings
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn text(&self) -> String {
        format!("{HEADER}{}", self.0)
    }

    /// The configuration that a node would have, with the environment's overrides. Its values are not validated.
    pub(super) fn config(&self) -> anyhow::Result<Config> {
        Ok(config::parse(&self.text(), std::env::vars())?)
    }

    pub(super) fn set(&mut self, name: &str, value: impl Into<Value>) {
        let (Some((section, key)), value) = (name.split_once('.'), value.into()) else { return };
        if get(&defaults(), name) == Some(&value) {
            self.reset(name);
        } else if let Value::Table(keys) = self.0.entry(section).or_insert_with(|| Table::new().into()) {
            keys.insert(key.to_owned(), value);
        }
    }

    pub(super) fn set_path(&mut self, name: &str, path: &Path) {
        self.set(name, path.display().to_string());
    }

    fn reset(&mut self, name: &str) {
        let Some((section, key)) = name.split_once('.') else { return };
        if let Some(Value::Table(keys)) = self.0.get_mut(section) {
            keys.remove(key);
            if keys.is_empty() {
                self.0.remove(section);
            }
        }
    }

    /// The settings that name a password, a key or a certificate authority, with their files.
    pub(super) fn files(&self) -> Vec<(String, PathBuf)> {
        let named = entries(&self.0).filter(|(name, _)| name.ends_with("_file") || name.ends_with("_ca"));
        named.filter_map(|(name, value)| Some((name, value.as_str()?.into()))).collect()
    }

    /// Takes over a cluster's shared settings.
    pub(super) fn adopt(&mut self, shared: &Self) {
        self.set_web(&Web::PlainHttp);
        for (name, value) in entries(&shared.0).filter(|(name, _)| is_shared(name)) {
            if !PUBLIC_LISTENERS.contains(&name.as_str()) || get(&self.0, &name).is_none() {
                self.set(&name, value.clone());
            }
        }
    }

    pub(super) fn set_web(&mut self, web: &Web) {
        let first_url = get(&self.0, "http.public_urls").and_then(|urls| urls.get(0)?.as_str());
        let keeps_urls = match web {
            Web::Domain(domain) => get(&self.0, "https.domain").and_then(Value::as_str) == Some(domain),
            Web::Proxy { url, .. } => first_url == Some(url),
            Web::PlainHttp => false,
        };
        self.reset("https.domain");
        if !keeps_urls {
            self.reset("http.public_urls");
        }
        match web {
            Web::Domain(domain) => self.set("https.domain", domain.as_str()),
            Web::Proxy { url, addresses } => {
                if !keeps_urls {
                    self.set("http.public_urls", vec![url.as_str()]);
                }
                self.set("http.trusted_proxies", addresses.clone());
            }
            Web::PlainHttp => {}
        }
    }

    /// Sets the listeners. Plain HTTP is on loopback if there is a domain, and otherwise at the node's address; if the
    /// operator has put it somewhere else, it stays there.
    pub(super) fn set_address(&mut self, address: &PeerAddress) -> anyhow::Result<()> {
        let before = self.config()?;
        let (PeerAddress { host, listen }, http) = (address, &before.http);
        self.set("peers.listen", listen.to_string());
        let advertise = Some(address.to_string()).filter(|text| *text != listen.to_string());
        self.set("peers.advertise", advertise.unwrap_or_default());
        let host_of = |url: &str| url.parse::<Address>().ok().map(|url| (url.tls, url.host));
        let is_ours = before.tls().is_none()
            && (http.listen.ip().is_loopback() || http.listen.ip() == before.peers.listen.ip())
            && (http.advertise.is_empty()
                || host_of(&http.advertise) == host_of(&format!("http://{}", before.peer_address())));
        if !is_ours {
            return Ok(());
        }
        let (ip, public_port) = if before.https.domain.is_empty() {
            (listen.ip(), http.listen.port())
        } else {
            (Ipv4Addr::LOCALHOST.into(), before.https.redirect_listen.port())
        };
        let plain = SocketAddr::new(ip, http.listen.port());
        self.set("http.listen", plain.to_string());
        // Alerts, `top` and the staff pages name a node by this URL, so no two nodes may have the same.
        let url = if public_port == 80 { format!("http://{host}") } else { format!("http://{host}:{public_port}") };
        self.set("http.advertise", if url == format!("http://{plain}") { String::new() } else { url });
        Ok(())
    }

    /// Lists the former secrets, and returns the files of all secrets with their contents.
    pub(super) fn set_secrets(&mut self, secrets: &ClusterSecrets) -> anyhow::Result<Vec<(PathBuf, String)>> {
        let newest = self.config()?.cluster.secret_file;
        let (mut files, mut listed) = (vec![(newest.clone(), secrets.newest.clone())], Vec::new());
        for former in &secrets.former {
            let file = newest.with_extension(format!("former-{}", api::secret_id(former.secret.as_bytes())));
            let until = Value::Datetime(timestamp(former.until_ms).parse()?);
            let fields = [("file".to_owned(), file.display().to_string().into()), ("until".to_owned(), until)];
            listed.push(Value::Table(fields.into_iter().collect()));
            files.push((file, former.secret.clone()));
        }
        self.set("cluster.former_secrets", listed);
        Ok(files)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set_up(mut settings: Settings, web: &Web, ip: &str) -> Settings {
        settings.set_web(web);
        let address = PeerAddress { host: ip.to_owned(), listen: format!("{ip}:8180").parse().unwrap() };
        settings.set_address(&address).unwrap();
        settings
    }

    #[test]
    fn the_packaged_configuration_becomes_a_few_lines_and_answers_can_be_corrected() {
        let packaged = Settings::parse(include_str!("../../../deploy/config.toml")).unwrap();
        assert!(packaged.is_empty());
        let mistaken = set_up(packaged, &Web::PlainHttp, "10.0.0.9");
        assert_eq!(mistaken.config().unwrap().public_urls(), ["http://10.0.0.9:8080"]);
        let domain = Web::Domain("tickets.example".to_owned());
        let corrected = set_up(mistaken, &domain, "10.0.0.1");
        let expected = "[http]\nadvertise = \"http://10.0.0.1\"\n\n[https]\ndomain = \"tickets.example\"\n\n[peers]\n\
            listen = \"10.0.0.1:8180\"\n";
        assert_eq!(corrected, Settings::parse(expected).unwrap());
        assert_eq!(Settings::parse(&corrected.text()).unwrap(), corrected);
        assert_eq!(set_up(corrected.clone(), &domain, "10.0.0.1"), corrected);
    }

    #[test]
    fn a_listener_that_the_operator_chose_stays() {
        let own = Settings::parse("[http]\nlisten = \"0.0.0.0:80\"\nadvertise = \"http://a.internal\"").unwrap();
        let http = set_up(own, &Web::PlainHttp, "10.0.0.1").config().unwrap().http;
        assert_eq!((http.listen.to_string().as_str(), http.advertise.as_str()), ("0.0.0.0:80", "http://a.internal"));
    }

    #[test]
    fn a_joining_machine_gets_what_is_not_about_one_machine() {
        let member = "[node]\ndata_dir = \"/a\"\n[peers]\ntls_ca = \"/ca\"\n[mail]\npassword_file = \"/p\"\n\
            [cluster]\nsecret_file = \"/s\"\nformer_secrets = [{ file = \"/f\", until = 2027-03-31 }]\nheartbeat_ms = 70";
        let shared = Settings::shared(&Settings::parse(member).unwrap().config().unwrap()).unwrap();
        assert_eq!(shared, Settings::parse("[mail]\npassword_file = \"/p\"\n[cluster]\nheartbeat_ms = 70").unwrap());
        assert_eq!(shared.files(), [("mail.password_file".to_owned(), PathBuf::from("/p"))]);
    }

    #[test]
    fn former_secrets_keep_their_dates() {
        let former = vec![backup::FormerSecret { secret: "old".to_owned(), until_ms: 1_800_000_000_001 }];
        let mut settings = Settings::default();
        let files = settings.set_secrets(&ClusterSecrets { newest: "new".to_owned(), former }).unwrap();
        let listed = settings.config().unwrap().cluster.former_secrets;
        assert_eq!((&listed[0].file, listed[0].until_ms()), (&files[1].0, Some(1_800_000_000_001)));
    }
}
