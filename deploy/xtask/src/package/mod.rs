//! `cargo xtask package`: a Debian package, an archive and a container image definition in `target/package`, all with
//! the same static program and the same files. `program`: building it and finding out what it is; `guided`: building it with a
//! profile; `architecture`: building it for another processor; `licences`: the list of licences.
//! Deliberately not here: installing them (`tests/deploy/packages.py`).

mod architecture;
mod guided;
mod licences;
mod program;

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail, ensure};

use crate::lane::{Lane, Run};
use crate::step;
use architecture::Architecture;
use program::{Program, debian_version};

/// The image's user and group, as in its Dockerfile.
const IMAGE_USER: u32 = 10_001;
/// The public authorities. The machine's own bundle may also have private ones, which must not end up in the image.
const AUTHORITIES: &str = "/usr/share/ca-certificates/mozilla";

/// Where the program comes from.
pub(crate) enum Source {
    /// It is built for an architecture.
    For(Architecture),
    /// It was built before.
    File(PathBuf),
}

impl Source {
    /// It is built for this machine.
    pub(crate) fn native() -> Result<Self> {
        Architecture::native().map(Self::For)
    }
}

/// Reads the arguments and builds the packages.
pub(crate) fn run(args: &[String]) -> Result<()> {
    let source = match args {
        [] => Source::native()?,
        [option, name] if option == "--arch" => Source::For(Architecture::named(name)?),
        [option, file] if option == "--program" => Source::File(file.into()),
        _ => bail!("usage: cargo xtask package [--arch amd64|arm64 | --program FILE]"),
    };
    build(&Run::new().front(), source).map(drop)
}

/// Returns the folder with the packages.
pub(crate) fn build(lane: &Lane<'_>, source: Source) -> Result<PathBuf> {
    let program = Program::examine(&match source {
        Source::For(architecture) => program::build(lane, architecture)?,
        Source::File(file) => file,
    })?;
    let architecture = program.architecture;
    let folder = if architecture.is_native() { "package".to_owned() } else { format!("package-{}", architecture.name) };
    let out = std::path::absolute(step::target().join(folder))?;
    if out.exists() {
        fs::remove_dir_all(&out)?;
    }
    let work = out.join("work");
    let usr = work.join("usr");
    gather(&program, &usr)?;
    let made = [archive(&program, &usr, &out)?, image(&program, &usr, &out)?, debian(&program, &usr, &out)?];
    fs::remove_dir_all(&work)?;
    let sums = output(Command::new("sha256sum").current_dir(&out).args(&made))?;
    fs::write(out.join("SHA256SUMS"), &sums)?;
    println!("\nIn {}:\n{sums}", out.display());
    Ok(out)
}

/// What every package has under `/usr`.
fn gather(program: &Program, usr: &Path) -> Result<()> {
    let (root, deploy, doc) = (step::root(), step::root().join("deploy"), usr.join("share/doc/usher"));
    copy(&program.file, &usr.join("bin/usher"))?;
    fs::set_permissions(usr.join("bin/usher"), fs::Permissions::from_mode(0o755))?;
    copy(&deploy.join("usher.service"), &usr.join("lib/systemd/system/usher.service"))?;
    for (shell, file) in [
        ("bash", "share/bash-completion/completions/usher"),
        ("fish", "share/fish/vendor_completions.d/usher.fish"),
        ("zsh", "share/zsh/site-functions/_usher"),
    ] {
        write(&usr.join(file), output(Command::new(&program.file).args(["completions", shell]))?)?;
    }
    let man = usr.join("share/man/man1");
    output(Command::new(&program.file).arg("man-pages").arg(&man))?;
    output(Command::new("gzip").args(["-9", "--no-name", "--recursive"]).arg(&man))?;
    for file in entries(&deploy)?.iter().filter(|file| file.extension().is_some_and(|kind| kind == "md")) {
        copy(file, &doc.join(file.strip_prefix(&deploy)?))?;
    }
    copy(&deploy.join("config.toml"), &doc.join("config.toml"))?;
    copy(&root.join("CHANGELOG.md"), &doc.join("CHANGELOG.md"))?;
    copy(&root.join("LICENSE"), &doc.join("copyright"))?;
    write(&doc.join("licences.txt"), licences::list(program.architecture)?)
}

/// One folder, whose contents belong into `/usr`.
fn archive(program: &Program, usr: &Path, out: &Path) -> Result<String> {
    let name = format!("usher-{}-linux-{}", program.version, program.architecture.name);
    let (file, root) = (format!("{name}.tar.gz"), usr.with_file_name("archive"));
    link_all(usr, &root.join(&name))?;
    output(tar(program, &root, 0).args(["--create", "--gzip", "--file"]).arg(out.join(&file)).arg(name))?;
    Ok(file)
}

/// A Dockerfile, and the whole file system that it adds to an empty image.
fn image(program: &Program, usr: &Path, out: &Path) -> Result<String> {
    let (file, root) = ("image/root.tar", usr.with_file_name("image"));
    link_all(usr, &root.join("usr"))?;
    copy(&step::root().join("deploy/config.toml"), &root.join("etc/usher/config.toml"))?;
    let account = format!("usher:x:{IMAGE_USER}:{IMAGE_USER}::/var/lib/usher:/usr/sbin/nologin");
    write(&root.join("etc/passwd"), format!("root:x:0:0::/:/usr/sbin/nologin\n{account}\n"))?;
    write(&root.join("etc/group"), format!("root:x:0:\nusher:x:{IMAGE_USER}:\n"))?;
    let authorities = entries(Path::new(AUTHORITIES)).context("install ca-certificates")?;
    let authorities = authorities.iter().map(fs::read_to_string).collect::<Result<Vec<_>, _>>()?;
    write(&root.join("etc/ssl/certs/ca-certificates.crt"), authorities.join("\n"))?;
    copy(Path::new("/usr/share/doc/ca-certificates/copyright"), &root.join("usr/share/doc/ca-certificates/copyright"))?;
    copy(&step::root().join("deploy/package/Dockerfile"), &out.join("image/Dockerfile"))?;
    fs::create_dir_all(root.join("var/lib"))?;
    output(tar(program, &root, 0).args(["--create", "--file"]).arg(out.join(file)).args(["etc", "usr", "var"]))?;
    fs::create_dir(root.join("var/lib/usher"))?;
    let mut data = tar(program, &root, IMAGE_USER);
    output(data.args(["--mode=700", "--append", "--file"]).arg(out.join(file)).arg("var/lib/usher"))?;
    Ok(file.to_owned())
}

fn debian(program: &Program, usr: &Path, out: &Path) -> Result<String> {
    let (version, architecture) = (debian_version(&program.version), program.architecture.name);
    let (file, root) = (format!("usher_{version}_{architecture}.deb"), usr.with_file_name("debian"));
    link_all(usr, &root.join("usr"))?;
    // Debian's zsh looks elsewhere than all others.
    fs::rename(root.join("usr/share/zsh/site-functions"), root.join("usr/share/zsh/vendor-completions"))?;
    copy(&step::root().join("deploy/config.toml"), &root.join("etc/usher/config.toml"))?;
    let size = output(Command::new("du").args(["--summarize", "--apparent-size", "-k", "."]).current_dir(&root))?;
    let size = size.split_whitespace().next().unwrap_or_default();
    let maintainer = std::env::var("USHER_MAINTAINER").unwrap_or_else(|_| "The Usher authors <usher@localhost>".into());
    let control = format!(
        "Package: usher\nVersion: {version}\nArchitecture: {architecture}\nMaintainer: {maintainer}\n\
         Installed-Size: {size}\nDepends: ca-certificates, passwd\nSection: web\nPriority: optional\n\
         Description: self-hosted box office\n \
         Usher sells tickets from a cluster of three to five machines. It cannot sell\n \
         a seat twice, keeps selling when a machine fails, and needs no database.\n"
    );
    write(&root.join("DEBIAN/control"), control)?;
    write(&root.join("DEBIAN/conffiles"), "/etc/usher/config.toml\n")?;
    for script in ["postinst", "prerm"] {
        copy(&step::root().join("deploy/package").join(script), &root.join("DEBIAN").join(script))?;
    }
    output(Command::new("chmod").args(["--recursive", "u=rwX,go=rX"]).arg(&root))?;
    let mut dpkg = Command::new("dpkg-deb");
    // Not zstd, which Ubuntu would choose and Debian 11 cannot read.
    dpkg.args(["--root-owner-group", "-Zgzip", "-z6", "--build"]).arg(&root).arg(out.join(&file));
    output(dpkg.envs(program.committed.map(|time| ("SOURCE_DATE_EPOCH", time.to_string()))))?;
    Ok(file)
}

/// A `tar` whose result does not depend on who runs it, or when.
fn tar(program: &Program, folder: &Path, owner: u32) -> Command {
    let mut tar = Command::new("tar");
    tar.current_dir(folder).args(["--sort=name", "--mode=u=rwX,go=rX", "--numeric-owner"]);
    tar.args([format!("--owner={owner}"), format!("--group={owner}")]);
    tar.args(program.committed.map(|time| format!("--mtime=@{time}")));
    tar
}

/// What a command prints; fails if the command does.
fn output(command: &mut Command) -> Result<String> {
    let name = command.get_program().display().to_string();
    let done = command.stderr(Stdio::inherit()).output().with_context(|| format!("cannot start {name}"))?;
    ensure!(done.status.success(), "{name} failed ({})", done.status);
    Ok(String::from_utf8(done.stdout)?)
}

/// What is in a folder, by name.
fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    let listed = fs::read_dir(folder).with_context(|| folder.display().to_string())?;
    let mut found = listed.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    found.sort();
    Ok(found)
}

fn make_parent(file: &Path) -> Result<()> {
    Ok(fs::create_dir_all(file.parent().context("a file has no folder")?)?)
}

fn write(file: &Path, content: impl AsRef<[u8]>) -> Result<()> {
    make_parent(file)?;
    Ok(fs::write(file, content)?)
}

fn copy(from: &Path, to: &Path) -> Result<()> {
    make_parent(to)?;
    fs::copy(from, to).map(drop).with_context(|| from.display().to_string())
}

/// Copies a folder with hard links.
fn link_all(from: &Path, to: &Path) -> Result<()> {
    make_parent(to)?;
    output(Command::new("cp").args(["--recursive", "--link"]).arg(from).arg(to)).map(drop)
}
