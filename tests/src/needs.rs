//! What some tests need from the machine. Such a test asks first, and is listed as skipped if something is missing.

use std::path::{Path, PathBuf};
use std::process::Command;

#[derive(Clone, Copy)]
pub enum Need {
    /// Mounts and namespaces. The root of a user namespace may make them too.
    Namespaces,
    /// A namespace with a boot clock of its own, which needs Linux 5.6.
    TimeNamespace,
    /// Files and processes of other users, which only the real root may make.
    OtherUsers,
    /// A program on the `PATH`.
    Tool(&'static str),
    /// A program in `/usr/sbin` or on the `PATH`.
    Server(&'static str),
}

impl Need {
    fn why_unmet(self) -> Option<String> {
        let works = |program: &str, arguments: &str| {
            Command::new(program).args(arguments.split(' ')).output().is_ok_and(|output| output.status.success())
        };
        let (is_met, reason) = match self {
            Self::Namespaces => {
                (works("unshare", "--mount --net true"), "it needs root, or user namespaces and ip".to_owned())
            }
            Self::TimeNamespace => (works("unshare", "--time true"), "it needs time namespaces".to_owned()),
            Self::OtherUsers => (works("setpriv", "--reuid 1 true"), "it needs root".to_owned()),
            Self::Tool(name) => (tool(name).is_some(), format!("{name} is not installed")),
            Self::Server(name) => (
                Path::new("/usr/sbin").join(name).is_file() || tool(name).is_some(),
                format!("{name} is not installed"),
            ),
        };
        (!is_met).then_some(reason)
    }
}

/// Whether the calling test must be left out. In CI that is a failure.
pub fn lacks(needs: &[Need]) -> bool {
    let Some(reason) = needs.iter().find_map(|need| need.why_unmet()) else { return false };
    assert!(std::env::var_os("CI").is_none(), "this test cannot run, because {reason}");
    crate::report_skipped(&format!("the test {}, because {reason}", std::thread::current().name().unwrap_or_default()));
    true
}

/// Finds a program on the `PATH`, which under `cargo xtask` begins with the tools in its cache.
fn tool(name: &str) -> Option<PathBuf> {
    std::env::split_paths(&std::env::var_os("PATH")?).map(|folder| folder.join(name)).find(|file| file.is_file())
}
