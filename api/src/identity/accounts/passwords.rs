//! Password rules, hashing and verification. Hashing runs on a bounded pool of threads, because each password costs 19
//! MiB and tens of milliseconds, and a flood of sign-ins must not delay buyers.

use std::sync::{Arc, LazyLock};

use argon2::password_hash::phc::PasswordHash;
use argon2::password_hash::{PasswordHasher, PasswordVerifier};
use argon2::{Algorithm, Argon2, Params, Version};
use booking::identity::accounts::User;
use booking::ids::UserId;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::write_request::WriteRequest;

/// The minimum length of a password. OWASP ASVS 5.0 requires a minimum of at least 8 characters (6.2.1), and that 64
/// characters are allowed (6.2.9).
const CHARS_MIN: usize = 10;
const BYTES_MAX: usize = 256;
/// Argon2id's memory cost. With two passes and one lane, this is the second row in OWASP's Password Storage Cheat Sheet
/// (2025).
const MEMORY_KIB: u32 = 19 * 1024;
const PASSES: u32 = 2;

/// The most common passwords of ten or more characters, which attackers try first.
static COMMON_PASSWORDS: LazyLock<std::collections::HashSet<&'static str>> =
    LazyLock::new(|| include_str!("common.txt").lines().collect());

fn hasher() -> Argon2<'static> {
    // The parameters are within Argon2's bounds, which a test confirms by hashing with them.
    let params = Params::new(MEMORY_KIB, PASSES, 1, None).unwrap_or_default();
    Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
}

/// The hash that a password is checked against when the e-mail address has no account, so that the response takes
/// equally long.
static DUMMY_HASH: LazyLock<Option<String>> = LazyLock::new(|| hash_blocking("nobody has this password").ok());

pub fn hash_blocking(password: &str) -> Result<String, Problem> {
    let hash = hasher().hash_password(password.as_bytes());
    hash.map(|hash| hash.to_string()).map_err(|error| {
        tracing::error!(%error, "a password could not be hashed");
        Kind::Internal.problem()
    })
}

/// Checks a new password against the rules; `pointer` names its field in the body. Passwords are never truncated or
/// normalised.
pub fn check(pointer: &str, password: &str) -> Result<(), Problem> {
    let violation = |reason, why: &str| {
        Err(Kind::RuleViolated.detail(format!("{} {why}", pointer.trim_start_matches('/'))).with_reason(reason))
    };
    if password.chars().count() < CHARS_MIN {
        return violation("password-too-short", "must have at least 10 characters");
    }
    if password.len() > BYTES_MAX {
        return violation("password-too-long", "must have at most 256 bytes");
    }
    if COMMON_PASSWORDS.contains(password.to_ascii_lowercase().as_str()) {
        return violation("password-too-common", "is too common: choose another one");
    }
    Ok(())
}

/// Validates a new password and hashes it on the blocking pool.
pub(crate) async fn hash(app: &App, pointer: &str, password: String) -> Result<Box<str>, Problem> {
    check(pointer, &password)?;
    app.identity.password_pool.run(move || hash_blocking(&password)).await?.map(Into::into)
}

/// The result of verifying a password.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PasswordCheck {
    /// The password is wrong, or there is no such account.
    Wrong,
    Correct,
    /// The password is correct, but was hashed with outdated parameters. Contains a new hash with the current ones.
    Rehashed(Box<str>),
}

/// Verifies a password against a hash. Takes equally long without a hash, so that timing does not reveal whether the
/// account exists.
pub(crate) async fn verify(app: &App, password: String, hash: Option<Arc<str>>) -> Result<PasswordCheck, Problem> {
    if password.len() > BYTES_MAX {
        return Ok(PasswordCheck::Wrong);
    }
    app.identity.password_pool.run(move || verify_blocking(&password, hash.as_deref())).await
}

/// Re-authenticates a signed-in user by password, to guard against a stranger at an unattended browser. `name` is what
/// the error message calls the password.
pub(crate) async fn reauthenticate(
    app: &App,
    request: &WriteRequest,
    id: UserId,
    name: &str,
    password: String,
) -> Result<Arc<User>, Problem> {
    let user = app.must_find(|state| state.user(id).cloned()).await?;
    app.identity.sign_in_attempts.admit(&user.email, request.client_ip())?;
    if verify(app, password, Some((*user.password).into())).await? == PasswordCheck::Wrong {
        return Err(Kind::RuleViolated.detail(format!("{name} is not your password")).with_reason("wrong-password"));
    }
    Ok(user)
}

pub fn verify_blocking(password: &str, hash: Option<&str>) -> PasswordCheck {
    let Some(parsed) = hash.or(DUMMY_HASH.as_deref()).and_then(|hash| PasswordHash::new(hash).ok()) else {
        return PasswordCheck::Wrong;
    };
    let is_correct = hasher().verify_password(password.as_bytes(), &parsed).is_ok() && hash.is_some();
    if !is_correct {
        return PasswordCheck::Wrong;
    }
    let is_current = Params::try_from(&parsed).is_ok_and(|p| p.m_cost() >= MEMORY_KIB && p.t_cost() >= PASSES);
    if is_current && parsed.algorithm.as_str() == "argon2id" {
        return PasswordCheck::Correct;
    }
    hash_blocking(password).map_or(PasswordCheck::Correct, |hash| PasswordCheck::Rehashed(hash.into()))
}
