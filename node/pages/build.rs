//! Writes the table of the web UI's built files for `src/lib.rs` to embed. The files come from `ui/dist`. If that
//! folder is empty, an optimised build (such as `cargo install`) builds the UI itself, outside the sources; any
//! other build has no UI. `USHER_BUILD_UI=yes` or `no` overrides this choice, and with `yes` the build fails if the UI
//! cannot be built.

use std::error::Error;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

/// What `ui/` may contain besides its sources.
const NOT_SOURCES: [&str; 3] = ["dist", "node_modules", "screenshots"];

fn main() -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let dist = built_ui(&Path::new(&env::var("CARGO_MANIFEST_DIR")?).join("../.."), &out.join("copy"))?;
    let mut files = Vec::new();
    collect_files(&dist, &mut files)?;
    files.sort();
    let text = |path: &Path| path.to_str().map(str::to_owned).ok_or("a file's name is not UTF-8");
    let mut table = String::from("&[\n");
    for file in files.iter().filter(|file| file.extension().is_none_or(|e| e != "br")) {
        let path = format!("/{}", text(file.strip_prefix(&dist)?)?);
        let (file, compressed) = (text(file)?, PathBuf::from(format!("{}.br", file.display())));
        let compressed = if files.contains(&compressed) {
            format!("Some(include_bytes!({:?}))", text(&compressed)?)
        } else {
            "None".to_owned()
        };
        writeln!(table, "    ({path:?}, include_bytes!({file:?}), {compressed}),")?;
    }
    table.push_str("]\n");
    fs::write(out.join("ui.rs"), table)?;
    Ok(())
}

/// The folder with the built UI. The folder is empty if the binary is built without the UI.
fn built_ui(root: &Path, copy: &Path) -> Result<PathBuf, Box<dyn Error>> {
    let dist = root.join("ui/dist");
    // The folder must be a build input even while it is empty, so that cargo rebuilds the binary once the UI has been
    // built.
    fs::create_dir_all(&dist)?;
    println!("cargo::rerun-if-changed={}", dist.display());
    println!("cargo::rerun-if-env-changed=USHER_BUILD_UI");
    let (wanted, required) = match env::var("USHER_BUILD_UI").unwrap_or_default().as_str() {
        "yes" => (true, true),
        "no" => (false, false),
        "" => (env::var("PROFILE")? == "release", false),
        other => return Err(format!("USHER_BUILD_UI must be yes or no, not {other:?}").into()),
    };
    if !wanted || fs::read_dir(&dist)?.next().is_some() {
        return Ok(dist);
    }
    let Err(error) = build(root, copy) else { return Ok(copy.join("ui/dist")) };
    if required {
        println!("cargo::error=The web UI cannot be built: {error}.");
    } else {
        println!("cargo::warning=Usher is built WITHOUT its web pages: {error}.");
        println!("cargo::warning=Build again with USHER_BUILD_UI=yes to see npm's messages and stop at this error.");
    }
    Ok(dist)
}

/// Builds the UI in a copy of its sources and those of the manual.
fn build(root: &Path, copy: &Path) -> Result<(), Box<dyn Error>> {
    if copy.exists() {
        fs::remove_dir_all(copy)?;
    }
    let mut sources = vec![root.join("CHANGELOG.md")];
    for entry in fs::read_dir(root.join("ui"))?.chain(fs::read_dir(root.join("docs"))?) {
        let path = entry?.path();
        if NOT_SOURCES.iter().any(|name| path.ends_with(name)) {
            continue;
        }
        println!("cargo::rerun-if-changed={}", path.display());
        if path.is_dir() {
            collect_files(&path, &mut sources)?;
        } else {
            sources.push(path);
        }
    }
    for source in sources {
        let to = copy.join(source.strip_prefix(root)?);
        fs::create_dir_all(to.parent().unwrap_or(copy))?;
        fs::copy(source, to)?;
    }
    let copy = &copy.join("ui");
    // All the UI's packages are development dependencies, which npm would leave out under NODE_ENV=production.
    npm(copy, &["ci", "--include=dev"])?;
    npm(copy, &["run", "build"])?;
    Ok(fs::remove_dir_all(copy.join("node_modules"))?)
}

fn npm(folder: &Path, args: &[&str]) -> io::Result<()> {
    const NEEDS: &str = "the UI needs Node 26 or later and access to the npm registry";
    // Redirect npm's output, because cargo reads this script's standard output as instructions.
    match Command::new("npm").current_dir(folder).args(args).stdout(io::stderr()).status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(io::Error::other(format!("`npm {}` failed ({status}); {NEEDS}", args.join(" ")))),
        Err(error) => Err(io::Error::other(format!("npm cannot be started ({error}); {NEEDS}"))),
    }
}

fn collect_files(folder: &Path, files: &mut Vec<PathBuf>) -> Result<(), Box<dyn Error>> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            collect_files(&path, files)?;
        } else {
            files.push(path);
        }
    }
    Ok(())
}
