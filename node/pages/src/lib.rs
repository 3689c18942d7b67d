//! The built web UI. It is a crate of its own, which `node` passes to `api`, so that a change of the pages does not
//! compile `api` again.

/// A file's URL path, its bytes, and a brotli version if that is smaller.
pub type File = (&'static str, &'static [u8], Option<&'static [u8]>);

/// Every file in `ui/dist`. It is empty if the UI was not built.
pub static FILES: &[File] = include!(concat!(env!("OUT_DIR"), "/ui.rs"));

#[cfg(test)]
mod tests {
    use std::path::{Path, PathBuf};

    use sha2::{Digest, Sha256};

    use super::FILES;

    /// The source files and folders of the UI. `ui/build/sources.mjs` has the same list.
    const SOURCES: [&str; 8] =
        ["build", "index.html", "locales", "package-lock.json", "package.json", "public", "src", "vite.config.ts"];

    fn collect(at: &Path, files: &mut Vec<PathBuf>) {
        if at.is_dir() {
            for entry in std::fs::read_dir(at).unwrap() {
                collect(&entry.unwrap().path(), files);
            }
        } else {
            files.push(at.to_owned());
        }
    }

    /// The SHA-256 hash of the UI sources. Each file, in path order, contributes its path, a zero byte and the hash of
    /// its content.
    fn sources_hash() -> String {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../ui");
        let mut files = Vec::new();
        for name in SOURCES {
            collect(&root.join(name), &mut files);
        }
        let mut named: Vec<(String, PathBuf)> =
            files.into_iter().map(|f| (f.strip_prefix(&root).unwrap().to_str().unwrap().to_owned(), f)).collect();
        named.sort();
        let mut all = Sha256::new();
        for (name, file) in named {
            all.update(name.as_bytes());
            all.update([0]);
            all.update(Sha256::digest(std::fs::read(file).unwrap()));
        }
        let hash: [u8; 32] = all.finalize().into();
        hex::encode(hash)
    }

    /// An embedded UI must have been built from the current sources. With `USHER_UI=required`, a missing UI fails too.
    #[test]
    fn embedded_ui_is_neither_empty_nor_stale() {
        if FILES.is_empty() && std::env::var_os("USHER_UI").is_none() {
            return;
        }
        let paths: Vec<&str> = FILES.iter().map(|(path, ..)| *path).collect();
        assert!(
            paths.len() > 5 && paths.contains(&"/index.html"),
            "the web UI was not built: npm run build in ui/ ({paths:?})"
        );
        let embedded_hash = FILES.iter().find(|(path, ..)| *path == "/sources.txt").map(|(_, bytes, _)| *bytes);
        assert_eq!(
            std::str::from_utf8(embedded_hash.unwrap()).unwrap().trim(),
            sources_hash(),
            "older than its sources: build it again"
        );
    }
}
