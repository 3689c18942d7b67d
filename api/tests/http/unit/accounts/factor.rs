//! Unit tests of `accounts::factor`.

use api::internals::accounts::factor::{code, compare, letters, recovery, secret};
use api::internals::tokens::Tokens;
use booking::accounts::Proof;
use booking::ids::UserId;
use booking::limits;

/// RFC 6238, appendix B: the last six digits of its eight.
#[test]
fn codes_are_the_standards() {
    let secret = b"12345678901234567890";
    let table = [(59, "287082"), (1_111_111_109, "081804"), (1_234_567_890, "005924"), (20_000_000_000, "353130")];
    for (seconds, expected) in table {
        assert_eq!(code(secret, seconds / 30), expected);
    }
    assert_eq!(letters(b"12345678901234567890"), "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ");
}

#[test]
fn a_code_is_good_a_step_before_and_after_and_for_nobody_else() {
    let tokens = Tokens::new(b"sixteen bytes or more");
    let (user, seed, step) = (UserId(7), 8, 1_000);
    let shown = code(&secret(&tokens, user, seed), step);
    let at = |user, seed, step: u64| compare(&tokens, (user, seed), &shown, step * limits::CODE_STEP_MS);
    for now in [step - 1, step, step + 1] {
        assert_eq!(at(user, seed, now), Some(Proof::Step(step)));
    }
    for (user, seed, now) in [(user, seed, step - 2), (user, seed, step + 2), (user, 9, step), (UserId(9), seed, step)]
    {
        assert_eq!(at(user, seed, now), None);
    }
    let written = recovery(&tokens, user, seed, 3).to_lowercase();
    let written = format!(" {}-{} ", &written[..5], &written[5..]);
    assert_eq!(compare(&tokens, (user, seed), &written, 0), Some(Proof::Recovery(3)));
    for bad in ["", "000000000", "A"] {
        assert_eq!(compare(&tokens, (user, seed), bad, 0), None, "{bad}");
    }
}
