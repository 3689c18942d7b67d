//! Unit tests of `merchants::sealing`.

use api::internals::merchants::sealing::slots;
use api::internals::tokens::derived::Derived;
use booking::ids::OrganizationId;
use booking::merchants::Mode;

#[test]
fn a_key_opens_only_where_it_was_sealed() {
    let (ours, other) = (Derived::new(b"one secret"), Derived::new(b"another secret"));
    let [key, webhook] = slots(OrganizationId(1), Mode::Live, "acct_1");
    let sealed = key.seal(&ours, "sk_live_1").ok().unwrap();
    assert_eq!(key.open_with(&ours, &sealed).as_deref(), Some("sk_live_1"));
    assert_eq!((key.open_with(&other, &sealed), webhook.open_with(&ours, &sealed)), (None, None));
    for (organization, mode, account) in
        [(2, Mode::Live, "acct_1"), (1, Mode::Test, "acct_1"), (1, Mode::Live, "acct_2")]
    {
        let [elsewhere, _] = slots(OrganizationId(organization), mode, account);
        assert_eq!(elsewhere.open_with(&ours, &sealed), None);
    }
}
