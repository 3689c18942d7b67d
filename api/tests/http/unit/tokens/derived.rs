//! Unit tests of `tokens::derived`.

use api::internals::tokens::derived::Derived;
use booking::ids::{GrantId, HoldId, TicketId};

#[test]
fn a_token_opens_its_hold_only() {
    let tokens = Derived::new(b"sixteen bytes or more");
    let text = tokens.hold(HoldId(7));
    let token = tokens.read_hold(&text).unwrap();
    assert!(tokens.opens(&[token], HoldId(7)));
    assert!(!tokens.opens(&[token], HoldId(8)));
    assert!(!tokens.opens(&[], HoldId(7)));
    assert_eq!(Derived::new(b"sixteen bytes or more").hold(HoldId(7)), text, "any node makes the same");
    assert!(Derived::new(b"another secret of a cluster").read_hold(&text).is_none());
    for bad in ["", "uht_", "usk_x", &text[..text.len() - 1], &format!("{text}A"), &text.replace("uht", "uhx")] {
        assert!(tokens.read_hold(bad).is_none(), "{bad}");
    }
}

#[test]
fn codes_and_refresh_tokens_are_read_back_and_cannot_be_made_up() {
    let tokens = Derived::new(b"sixteen bytes or more");
    assert_eq!(tokens.read_code(&tokens.code(GrantId(7))), Some(GrantId(7)));
    let third = tokens.refresh(GrantId(7), 3);
    assert_eq!(tokens.read_refresh(&third), Some((GrantId(7), 3)));
    assert_eq!(tokens.read_refresh(&third.replace("urt_3_", "urt_4_")), None);
    for bad in ["", "urt_", "urt_3_", "urt_-1_x", &tokens.code(GrantId(7)), &third[..third.len() - 1]] {
        assert_eq!(tokens.read_refresh(bad), None, "{bad}");
    }
    assert_eq!(tokens.read_code(&third), None);
    assert_eq!(Derived::new(b"another secret of a cluster").read_code(&tokens.code(GrantId(7))), None);
}

#[test]
fn a_tickets_token_is_of_the_one_who_has_it_now() {
    let tokens = Derived::new(b"sixteen bytes or more");
    let token = tokens.read_ticket(&tokens.ticket(TicketId(7), 1)).unwrap();
    assert!(tokens.opens_ticket(&[token], TicketId(7), 1));
    assert!(!tokens.opens_ticket(&[token], TicketId(7), 2) && !tokens.opens_ticket(&[token], TicketId(8), 1));
    assert!(!tokens.opens_ticket(&[], TicketId(7), 1));
    assert!(tokens.read_hold(&tokens.ticket(TicketId(7), 1)).is_none());
    assert!(tokens.read_ticket(&tokens.hold(HoldId(7))).is_none());
}
