//! Unit tests of `accounts::passwords`.

use api::internals::accounts::passwords::{Compared, check, compare_now, hash_now};
use argon2::password_hash::PasswordHasher;
use argon2::{Algorithm, Argon2, Params, Version};

#[test]
fn a_password_is_known_again_and_no_other() {
    let hash = hash_now("correct horse battery").unwrap();
    assert!(hash.starts_with("$argon2id$v=19$m=19456,t=2,p=1$"), "{hash}");
    assert_eq!(compare_now("correct horse battery", Some(&hash)), Compared::Right);
    assert_eq!(compare_now("correct horse batterY", Some(&hash)), Compared::Wrong);
    assert_eq!(compare_now("nobody has this password", None), Compared::Wrong);
}

#[test]
fn a_weaker_hash_is_renewed() {
    let weak = Argon2::new(Algorithm::Argon2id, Version::V0x13, Params::new(8 * 1024, 1, 1, None).unwrap());
    let old = weak.hash_password(b"correct horse battery").unwrap().to_string();
    let Compared::Renewed(new) = compare_now("correct horse battery", Some(&old)) else { panic!("not renewed") };
    assert_eq!(compare_now("correct horse battery", Some(&new)), Compared::Right);
}

#[test]
fn short_long_and_common_ones_are_refused_and_all_others_taken_as_they_are() {
    for bad in ["", "ninechars", &"x".repeat(257), "1234567890", "Password123"] {
        assert!(check("/password", bad).is_err(), "{bad}");
    }
    for good in ["ten chars!", "пароль-для-театра", &"x y".repeat(80), "  blanks around  "] {
        assert!(check("/password", good).is_ok(), "{good}");
    }
}
