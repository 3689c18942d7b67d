//! Tests of single functions. They are not in the sources, because those would then be compiled a second time.

use booking::identity::audit::{Action, AuditEntry, AuditEntryId, Origin};
use booking::identity::openid::clients::is_safe_redirect_uri;
use booking::ids::{HoldId, KeyId, OrderId, OrganizationId, compose, time_from_text};
use booking::selling::memberships::periods::end_after_months;
use booking::store::digest::Digest;
use booking::{Actor, Added};
use jiff::Timestamp;

#[test]
fn ids_round_trip_through_text() {
    for value in [0, 1, u128::MAX, compose(1_763_800_000_000, 0x1234_5678_9abc)] {
        let id = HoldId(value);
        assert_eq!(id.to_string().parse(), Ok(id));
    }
}

#[test]
fn wrong_prefixes_and_invalid_characters_are_rejected() {
    let text = HoldId(7).to_string();
    assert!(text.parse::<OrderId>().is_err());
    assert!(text.replace('0', "u").parse::<HoldId>().is_err());
    assert!("hld_".parse::<HoldId>().is_err());
    assert!("hld_zzzzzzzzzzzzzzzzzzzzzzzzzz".parse::<HoldId>().is_err(), "more than 128 bits");
}

#[test]
fn later_ids_sort_after_earlier_ones() {
    assert_eq!([&OrderId::mint(2, 7).to_string(), "ord_2", "orders"].map(time_from_text), [Some(2), None, None]);
    assert!(OrderId::mint(2, 0) > OrderId::mint(1, u128::MAX));
    assert!(OrderId::mint(2, 0).to_string() > OrderId::mint(1, u128::MAX).to_string());
}

#[test]
fn order_does_not_matter_and_removal_undoes() {
    let mut one = Digest::default();
    one.add((1, "a"));
    one.add((2, "b"));
    let mut other = Digest::default();
    other.add((2, "b"));
    other.add((3, "c"));
    other.add((1, "a"));
    assert_ne!(one, other);
    other.remove((3, "c"));
    assert_eq!(one, other);
}

#[test]
fn similar_records_have_different_digests() {
    let mut seen = std::collections::BTreeSet::new();
    for place in 0_u32..1_000 {
        for cell in 0_u64..4 {
            let mut digest = Digest::default();
            digest.add((7_u128, place, cell));
            assert!(seen.insert(digest.0), "{place} {cell}");
        }
    }
}

/// Stored hash chains would fail verification if the hash changed. The expected values were calculated
/// independently, from the format that `AuditEntry::hash` describes.
#[test]
fn entry_hash_is_stable() {
    let first_half = |origin: Option<Origin>| {
        let audit_entry = AuditEntry {
            id: AuditEntryId { log: OrganizationId(7).into(), number: 2 },
            at_ms: 1_000,
            actor: Actor::Key(KeyId(5)),
            action: Action::OrderSold,
            object: "ord".into(),
            name: "Zoë".into(),
            count: 3,
            origin: origin.map(Box::new),
            previous: std::array::from_fn(|n| 8 * n as u8),
            changes: Added(None),
            hashes_changes: Added(None),
        };
        u128::from_be_bytes(*audit_entry.hash().first_chunk().unwrap())
    };
    let origin = Origin { address: Some([192, 0, 2, 1].into()), request_id: "abc".into() };
    assert_eq!(first_half(Some(origin)), 0xface_5e2b_33da_9cad_8c3d_add6_b94a_2be8);
    assert_eq!(first_half(None), 0x486d_0b39_142c_ec34_96e4_e5dd_be61_f8aa);
}

#[test]
fn only_safe_redirect_uris_are_accepted() {
    let good = [
        "https://a.example/cb",
        "https://a.example:8443?x=1",
        "http://127.0.0.1:9/cb",
        "http://[::1]/",
        "http://localhost/cb",
        "org.example.app:/cb",
    ];
    for uri in good {
        assert!(is_safe_redirect_uri(uri), "{uri}");
    }
    let bad = [
        "",
        "https://",
        "http://a.example/cb",
        "http://127.0.0.1.evil.example/",
        "http://localhost@evil.example/",
        "https://a.example/#x",
        "javascript:alert(1)",
        "data:text/html,x",
        "https://*.example/",
        "/cb",
        "https://a.example/a b",
    ];
    for uri in bad {
        assert!(!is_safe_redirect_uri(uri), "{uri}");
    }
}

#[test]
fn a_period_ends_at_midnight_and_a_short_month_costs_no_day() {
    let ms = |time: &str| time.parse::<Timestamp>().unwrap().as_millisecond().cast_unsigned();
    for (start, months, end) in [
        ("2027-01-02T09:30Z", 12, "2028-01-03T00:00Z"),
        ("2028-01-03T00:00Z", 12, "2029-01-03T00:00Z"),
        ("2027-01-31T09:30Z", 1, "2027-03-01T00:00Z"),
        ("2031-01-31T00:00Z", 1, "2031-03-01T00:00Z"),
        ("2031-03-01T00:00Z", 1, "2031-04-01T00:00Z"),
        ("2028-02-29T00:00Z", 12, "2029-03-01T00:00Z"),
    ] {
        assert_eq!(end_after_months(ms(start), months), ms(end), "{months} months from {start}");
    }
}
