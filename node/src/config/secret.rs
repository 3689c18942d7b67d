//! Reading secrets from their files, and refusing one that others can read. Deliberately not kept in the configuration
//! itself, which people print and copy.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use rustix::process::{getegid, geteuid};
use serde::{Deserialize, Serialize};
use toml::value::Datetime;

use super::{ClusterSection, Mistakes};

/// Permission bits of everybody but the owner.
const OTHERS: u32 = 0o077;
/// The bit that lets the file's group read it.
const GROUP_READS: u32 = 0o040;
/// Fewest characters; the same bound as in `raft`.
const CHARS_MIN: usize = 16;

/// A secret that the cluster had before: `{ file = "…", until = 2027-03-31 }`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct FormerSecret {
    /// The file that it is in.
    pub(crate) file: PathBuf,
    /// The last day on which what was made with it is good, in UTC; or the moment when that ends.
    pub(crate) until: Option<Datetime>,
}

impl FormerSecret {
    /// When what was made with it ends, in ms since 1970; none if that is not said.
    pub(crate) fn until_ms(&self) -> Option<u64> {
        let until = self.until?;
        if until.time.is_some() {
            return api::moment_ms(&until.to_string());
        }
        let last = api::moment_ms(&format!("{until}T23:59:59.999Z"))?;
        Some(last + 1)
    }
}

/// The cluster's secret, and those that it had before.
pub(crate) struct Secrets {
    /// The one that all nodes share.
    pub(crate) newest: String,
    /// The latest first.
    pub(crate) former: Vec<raft::FormerSecret>,
}

/// Reads all secrets of the cluster that a configuration names; or tells all that is wrong with them.
pub(crate) fn read_secrets(cluster: &ClusterSection) -> Result<Secrets, Mistakes> {
    let newest = read_secret("cluster.secret_file", &cluster.secret_file);
    let mut known: Vec<String> = newest.iter().cloned().collect();
    let (mut former, mut mistakes) = (Vec::new(), Vec::new());
    for of in &cluster.former_secrets {
        match read_former(of, &known) {
            Ok((text, secret)) => {
                known.push(text);
                former.push(secret);
            }
            Err(mistake) => mistakes.push(mistake),
        }
    }
    match newest {
        Ok(newest) if mistakes.is_empty() => Ok(Secrets { newest, former }),
        newest => Err(Mistakes(newest.err().into_iter().chain(mistakes).collect())),
    }
}

fn read_former(of: &FormerSecret, known: &[String]) -> Result<(String, raft::FormerSecret), String> {
    const KEY: &str = "cluster.former_secrets";
    let told = |what: &str| format!("{KEY} = {}: {what}", of.file.display());
    let text = read_private(KEY, &of.file)?;
    if known.iter().any(|other| api::secrets_clash(text.as_bytes(), other.as_bytes())) {
        return Err(told("this is the same as another secret of the cluster, or too similar: create a new one"));
    }
    let secret = raft::Secret::new(text.as_bytes()).map_err(|error| told(&error.to_string()))?;
    let until_ms = of.until_ms().ok_or_else(|| told("the date is missing"))?;
    Ok((text, raft::FormerSecret { secret, until_ms }))
}

/// A secret of ours in the file that a key of the configuration names, without white space around it; or what is wrong,
/// with the remedy.
pub(crate) fn read_secret(key: &str, file: &Path) -> Result<String, String> {
    let name = file.display();
    if !file.exists() {
        let make = format!("head -c 32 /dev/urandom | base64 > {name}; chmod 600 {name}");
        return Err(format!("{key} = {name}: there is no such file; create it with: {make}"));
    }
    let text = read_private(key, file)?;
    if text.len() < CHARS_MIN || !text.bytes().all(|c| c.is_ascii_graphic()) {
        return Err(format!("{key} = {name}: must have at least {CHARS_MIN} visible ASCII characters"));
    }
    Ok(text)
}

/// The same of a secret that others chose, such as a password.
pub(crate) fn read_private(key: &str, file: &Path) -> Result<String, String> {
    let name = file.display();
    let told = |what: String| format!("{key} = {name}: {what}");
    let about = fs::metadata(file).map_err(|e| told(e.to_string()))?;
    let mode = about.mode();
    if mode & refused_bits((about.uid(), about.gid()), (geteuid().as_raw(), getegid().as_raw())) != 0 {
        return Err(told(format!("other users can read or change it (mode {:o}): chmod 600 {name}", mode & 0o777)));
    }
    let text = fs::read_to_string(file).map_err(|e| told(e.to_string()))?;
    Ok(text.trim().to_owned())
}

/// The permissions that a secret's file must not have, given its user and group and ours. Root may share a file with the service
/// through the service's own group: Kubernetes has no other way to hand a secret to a process that is not root.
fn refused_bits((owner, group): (u32, u32), (user, our_group): (u32, u32)) -> u32 {
    let shared_by_root = owner == 0 && user != 0 && group != 0 && group == our_group;
    if shared_by_root { OTHERS & !GROUP_READS } else { OTHERS }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    #[test]
    fn only_root_may_share_a_secret_and_only_with_the_group_of_the_service() {
        let service = (10_001, 10_001);
        assert_eq!(refused_bits((0, 10_001), service), 0o037);
        assert_eq!(refused_bits((0, 100), service), 0o077);
        assert_eq!(refused_bits(service, service), 0o077);
        assert_eq!(refused_bits((0, 0), (10_001, 0)), 0o077);
        assert_eq!(refused_bits((0, 100), (0, 100)), 0o077);
    }

    #[test]
    fn a_secret_that_others_can_read_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("secret");
        assert!(read_secret("cluster.secret_file", &file).unwrap_err().contains("create it"));
        fs::write(&file, "0123456789abcdef\n").unwrap();
        fs::set_permissions(&file, fs::Permissions::from_mode(0o640)).unwrap();
        assert!(read_secret("cluster.secret_file", &file).unwrap_err().contains("chmod 600"));
        fs::set_permissions(&file, fs::Permissions::from_mode(0o400)).unwrap();
        assert_eq!(read_secret("cluster.secret_file", &file).as_deref(), Ok("0123456789abcdef"));
        fs::set_permissions(&file, fs::Permissions::from_mode(0o600)).unwrap();
        fs::write(&file, "short").unwrap();
        assert!(read_secret("cluster.secret_file", &file).is_err());
    }

    #[test]
    fn a_former_secret_is_good_to_the_end_of_its_last_day() {
        let until_ms =
            |text: &str| FormerSecret { file: PathBuf::new(), until: Some(text.parse().unwrap()) }.until_ms();
        assert_eq!(until_ms("1970-01-02"), Some(2 * 86_400_000));
        assert_eq!(until_ms("1970-01-02T01:00:00+01:00"), Some(86_400_000));
    }

    #[test]
    fn all_that_is_wrong_with_secrets_is_told_at_once() {
        let folder = tempfile::tempdir().unwrap();
        let file = |name: &str, text: &str| {
            let file = folder.path().join(name);
            fs::write(&file, text).unwrap();
            fs::set_permissions(&file, fs::Permissions::from_mode(0o600)).unwrap();
            file
        };
        let former = |file: PathBuf| FormerSecret { file, until: Some("2027-03-31".parse().unwrap()) };
        let (new, old) = (file("new", "the new secret of all\n"), file("old", "the old secret of all\n"));
        let mut cluster = ClusterSection { secret_file: new, former_secrets: vec![former(old)], ..Default::default() };
        let Err(Mistakes(found)) = read_secrets(&cluster) else { panic!("blanks are taken") };
        assert_eq!(found.len(), 1, "{found:?}");
        cluster.secret_file = file("new", "the-new-secret-of-all\n");
        let secrets = read_secrets(&cluster).unwrap();
        assert_eq!(secrets.newest, "the-new-secret-of-all");
        assert_eq!(secrets.former[0].secret.bytes(), b"the old secret of all");
        cluster.former_secrets.extend([former(file("copy", "the-new-secret-of-all")), former("nowhere".into())]);
        let Err(Mistakes(found)) = read_secrets(&cluster) else { panic!("accepted") };
        assert!(
            found.len() == 2 && found[0].contains("the same as another") && found[1].contains("nowhere"),
            "{found:?}"
        );
    }
}
