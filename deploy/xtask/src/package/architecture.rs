//! The processors that packages are made for, and what it takes to build for one on a machine with the other.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use super::output;
use crate::step;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Architecture {
    /// As Debian and container registries call it.
    pub(super) name: &'static str,
    /// As Rust, GCC and QEMU call it.
    processor: &'static str,
    /// As `readelf` calls it.
    machine: &'static str,
}

const ALL: [Architecture; 2] = [
    Architecture { name: "amd64", processor: "x86_64", machine: "X86-64" },
    Architecture { name: "arm64", processor: "aarch64", machine: "AArch64" },
];

impl Architecture {
    pub(super) fn named(name: &str) -> Result<Self> {
        ALL.into_iter().find(|one| one.name == name).with_context(|| format!("expected amd64 or arm64, not {name}"))
    }

    /// This machine's.
    pub(super) fn native() -> Result<Self> {
        ALL.into_iter().find(|one| one.is_native()).context("packages are built on amd64 or arm64")
    }

    /// Of a program, by what `readelf --file-header` prints.
    pub(super) fn of_program(header: &str) -> Option<Self> {
        let machine = header.lines().find_map(|line| line.trim().strip_prefix("Machine:"))?;
        ALL.into_iter().find(|one| machine.ends_with(one.machine))
    }

    pub(super) fn is_native(self) -> bool {
        self.processor == std::env::consts::ARCH
    }

    /// Rust's name for it.
    pub(super) fn target(self) -> String {
        format!("{}-unknown-linux-gnu", self.processor)
    }

    /// The Debian package with the C library that is linked into its program.
    pub(super) fn glibc(self) -> String {
        if self.is_native() { "libc6".to_owned() } else { format!("libc6-{}-cross", self.name) }
    }

    /// Fails unless this machine can run its programs. Completions and man pages come from the program itself.
    pub(super) fn must_run(self) -> Result<()> {
        let emulator = Path::new("/proc/sys/fs/binfmt_misc").join(format!("qemu-{}", self.processor));
        ensure!(self.is_native() || emulator.exists(), "cannot run {} programs: install qemu-user-static", self.name);
        Ok(())
    }

    /// A cargo that builds for it on a machine of the other kind. Fails now if anything is missing, not after a long build.
    pub(super) fn cross_cargo(self) -> Result<Command> {
        let (target, gcc) = (self.target(), format!("{}-linux-gnu-gcc", self.processor));
        ensure!(step::tool(&gcc).is_some(), "{gcc} is missing: install crossbuild-essential-{}", self.name);
        let mut rustc = Command::new("rustc");
        let library = output(rustc.current_dir(step::root()).args(["--print=target-libdir", "--target", &target]))?;
        ensure!(Path::new(library.trim()).exists(), "Rust's library is missing: rustup target add {target}");
        self.must_run()?;
        let mut cargo = step::cargo();
        cargo.env(format!("CARGO_TARGET_{}_LINKER", target.to_uppercase().replace('-', "_")), gcc);
        cargo.env("CARGO_BUILD_TARGET", target);
        Ok(cargo)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_is_known_by_its_header() {
        let name = |header| Architecture::of_program(header).map(|one| one.name);
        assert_eq!(name("  Class: ELF64\n  Machine:   Advanced Micro Devices X86-64\n"), Some("amd64"));
        assert_eq!(name("  Machine:   AArch64\n"), Some("arm64"));
        assert_eq!(name("  Machine:   RISC-V\n"), None);
    }
}
