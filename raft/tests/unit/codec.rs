//! The encoding of log entries and records.

use booking::catalogue::notes::VenueNotes;
use booking::catalogue::{Venue, VenueDetails};
use booking::command::{CreateOrganization, NewGift, RefundOrder};
use booking::ids::{GiftId, OrderId, OrganizationId, RefundId, VenueId};
use booking::{Actor, Added, Command, Idempotency, Record, RecordKey, Request, rules_version};
use raft::internals::codec::{
    VERSION, VERSION_WITH_FIELDS, decode_pair, decode_record, encode_key, encode_record, encode_request,
    encode_request_under, encode_value, entry_body, pack, payload, unpack,
};
use raft::internals::types::{Batch, Payload};

fn request() -> Request {
    Request {
        actor: Actor::Buyer,
        idempotency: Some(Idempotency { key: 7, fingerprint: 300, minted: true }),
        command: Command::CreateOrganization(CreateOrganization { id: OrganizationId(1), name: "Hall".into() }),
        origin: None,
    }
}

#[test]
fn entry_encoding_is_pinned() {
    let batch = pack(0x0102, [encode_request(&request())].iter());
    let golden: &[u8] = &[
        1, 1, 2, 1, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 15, 0, 0, 0, // version, kind, time, count, length
        1, 1, 7, 251, 44, 1, 1, // buyer, idempotency: key, fingerprint, minted
        2, 1, 4, b'H', b'a', b'l', b'l', 0, // the command, no origin
    ];
    assert_eq!(&batch.0[..], golden);
    assert_eq!(unpack(&batch), Ok((0x0102, vec![request()])));
}

#[test]
fn truncated_entries_are_rejected_and_corrupt_ones_do_not_panic() {
    let batch = pack(5, [encode_request(&request()), encode_request(&request())].iter());
    for end in 0..batch.0.len() {
        assert!(unpack(&Batch(batch.0.slice(..end))).is_err(), "{end}");
    }
    for at in 0..batch.0.len() {
        let mut bytes = batch.0.to_vec();
        bytes[at] ^= 0xff;
        // The log's checksums detect corruption. Decoding only has to avoid panics and huge allocations.
        drop(unpack(&Batch(bytes.into())));
    }
}

/// Such a format reaches a node that was not upgraded, or was downgraded, from a newer node.
#[test]
fn unknown_format_is_rejected_naming_its_version() {
    let with_version = |mut bytes: Vec<u8>, at: usize, version: u8| {
        assert_eq!(bytes[at], VERSION, "the version byte is there");
        bytes[at] = version;
        bytes
    };
    let (key, record) = (RecordKey::Meta, booking::State::default().record(&RecordKey::Meta).unwrap());
    let batch = pack(5, [encode_request(&request())].iter()).0.to_vec();
    let value_at = 1 + encode_key(&key).len();
    for version in [0, VERSION_WITH_FIELDS + 1, u8::MAX] {
        let errors = [
            payload(&with_version(batch.clone(), 0, version).into()).err(),
            payload(&with_version(entry_body(&Payload::Blank).to_vec(), 0, version).into()).err(),
            unpack(&Batch(with_version(batch.clone(), 0, version).into())).err(),
            decode_pair(&encode_key(&key), &with_version(encode_value(&record), 0, version)).err(),
            decode_record(&with_version(encode_record(&mut Vec::new(), &key, &record).to_vec(), value_at, version))
                .err(),
        ];
        for error in errors {
            let message = error.unwrap().to_string();
            assert!(message.contains(&format!("in format {version}")), "{message}");
            assert_eq!(message.contains("upgrade this node"), version > VERSION, "{message}");
        }
    }
}

#[test]
fn encoded_keys_sort_like_keys_in_memory() {
    let mut keys = [
        RecordKey::Organization(OrganizationId(u128::MAX)),
        RecordKey::Organization(OrganizationId(256)),
        RecordKey::Organization(OrganizationId(2)),
        RecordKey::Meta,
    ];
    keys.sort();
    let mut bytes: Vec<_> = keys.iter().map(encode_key).collect();
    let sorted = bytes.clone();
    bytes.sort();
    assert_eq!(bytes, sorted);
}

#[test]
fn records_round_trip() {
    let mut state = booking::State::default();
    let proposal = booking::Proposal { at_ms: 9, request: request() };
    state.apply(booking::Position { index: 1, offset: 0 }, &proposal);
    let mut loader = booking::Loader::new();
    state.records(&mut |key, record| {
        let (key, record) = decode_record(encode_record(&mut Vec::new(), &key, &record)).unwrap();
        loader.put(key, record).unwrap();
    });
    assert_eq!(loader.finish().unwrap().digest(), state.digest());
}

#[test]
fn a_record_with_an_added_field_is_in_format_2() {
    let id = VenueId(1);
    let plain = Venue {
        id,
        organization: OrganizationId(1),
        details: VenueDetails::default(),
        version: 1,
        created_at_ms: 1,
        notes: Added(None),
        views: Added(None),
    };
    let with_notes = Venue { notes: Added(Some(VenueNotes::default())), ..plain.clone() };
    for (venue, format) in [(plain, VERSION), (with_notes, VERSION_WITH_FIELDS)] {
        let (key, record) = (RecordKey::Venue(id), Record::Venue(venue.into()));
        let value = encode_value(&record);
        assert_eq!(value[0], format);
        assert_eq!(decode_pair(&encode_key(&key), &value), Ok((key, record)));
    }
}

#[test]
fn request_is_encoded_only_if_the_rules_version_allows_it() {
    let refund = RefundOrder {
        id: RefundId(1),
        order: OrderId(1),
        organization: None,
        tickets: Vec::new(),
        keeps_fees: false,
        reason: "".into(),
        gift: Added(Some(NewGift { id: GiftId(1), code: "G".into() })),
        lines: Added(None),
        donate_to: Added(None),
    };
    let request = Request::from_node(refund).untyped();
    assert_eq!(encode_request_under(&request, rules_version::ADDED_FIELDS - 1), None);
    let bytes = encode_request_under(&request, rules_version::ADDED_FIELDS).unwrap();
    assert_eq!(unpack(&pack(0, [bytes].iter())), Ok((0, vec![request])));
}
