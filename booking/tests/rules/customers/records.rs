//! Customers: linking orders, merging and undoing it, consent, and erasure.

use std::sync::Arc;

use booking::command::CustomerChange::{self, ConfirmConsent, Edit, Merge, Unmerge};
use booking::command::rejection::Conflict;
use booking::command::{ChangeCustomer, EraseBuyer, EraseCustomer, ImportCustomers, PlaceOrder, SetRetention};
use booking::customers::consent::{Channel, ConsentAnswer, ConsentState, Source};
use booking::customers::importing::ImportedCustomer;
use booking::customers::{Customer, CustomerDetails};
use booking::ids::{CustomerId, OrderId, PlanId, ShowtimeId, VenueId};
use booking::integrations::change_feed::FeedPosition;
use booking::limits::{DAY_MS, LINKED_PER_TICK_MAX};
use booking::state::invariants;
use booking::{Command, RULES_VERSION, Rejection};
use seeded::Rng;

use crate::fixture;
use crate::fixture::{Fixture, RowSpec, SHOP, SHOW_START_MS};

pub(crate) struct Shop(pub(crate) Fixture);

impl Shop {
    pub(crate) fn with_rules(rules: u32) -> Self {
        let row = RowSpec { section: "stalls", label: "A", seats: 500, category: "front", gap: None, special: &[] };
        let mut shop = Self(Fixture::with_rules(rules));
        shop.0.open(1, &fixture::plan(PlanId(1), SHOP, VenueId(1), &[row], &[]));
        shop
    }

    pub(crate) fn apply(&mut self, command: Command) -> Result<(), Rejection> {
        let reply = self.0.apply(command, None).reply;
        assert_eq!(invariants::check(&self.0.state), [""; 0]);
        reply.map(drop)
    }

    pub(crate) fn sell_with(&mut self, email: &str, edit: impl FnOnce(&mut PlaceOrder)) -> OrderId {
        let (id, seat) = (u128::from(self.0.index), self.0.state.orders_len() as u32);
        self.0.must(fixture::place_hold(id, ShowtimeId(1), PlanId(1), &[seat]));
        let Command::PlaceOrder(mut order) = fixture::sell(id, id) else { unreachable!() };
        (order.buyer.name, order.buyer.email) = ("Ada".into(), email.into());
        edit(&mut order);
        self.0.must(Command::PlaceOrder(order));
        OrderId(id)
    }

    pub(crate) fn sell(&mut self, email: &str) -> CustomerId {
        let order = self.sell_with(email, |_| ());
        self.customer_of(order).unwrap()
    }

    pub(crate) fn customer_of(&self, order: OrderId) -> Option<CustomerId> {
        self.0.state.order(order).unwrap().customer.map(|id| self.0.state.customer(id).unwrap().id)
    }

    pub(crate) fn record(&self, id: CustomerId) -> Arc<Customer> {
        self.0.state.customer_record(id).unwrap().clone()
    }

    pub(crate) fn change(&mut self, id: CustomerId, change: CustomerChange) -> Result<(), Rejection> {
        self.apply(Command::ChangeCustomer(ChangeCustomer { organization: SHOP, id, change }.into()))
    }

    pub(crate) fn edit(&mut self, id: CustomerId, edit: impl FnOnce(&mut CustomerDetails)) -> Result<(), Rejection> {
        let (expected, mut details) = (self.record(id).version, self.record(id).details.clone());
        edit(&mut details);
        self.change(id, Edit { expected, details })
    }

    pub(crate) fn answer(&mut self, id: CustomerId, is_granted: bool) -> Result<(), Rejection> {
        self.change(id, CustomerChange::Consent(answer(is_granted)))
    }

    pub(crate) fn consent(&self, id: CustomerId) -> Option<ConsentState> {
        self.0.state.consent(id, Channel::Email).map(|consent| consent.state)
    }

    pub(crate) fn import(&mut self, email: &str) -> Result<(), Rejection> {
        let details =
            CustomerDetails { name: "Imported".into(), emails: [email.into()].into(), ..CustomerDetails::default() };
        let rows = vec![ImportedCustomer {
            details,
            consents: vec![answer(true)],
            is_partial: booking::Added(None),
            is_by_name: booking::Added(None),
        }];
        self.apply(Command::ImportCustomers(ImportCustomers { organization: SHOP, rows }))
    }

    pub(crate) fn erase(&mut self, email: &str) -> Result<(), Rejection> {
        self.apply(Command::EraseBuyer(EraseBuyer { organization: SHOP, email: email.into(), after: OrderId(0) }))
    }

    pub(crate) fn records(&self) -> Vec<CustomerId> {
        self.0.state.customers_changed_from(SHOP, 0).map(|record| record.id).collect()
    }
}

pub(crate) fn answer(is_granted: bool) -> ConsentAnswer {
    ConsentAnswer { channel: Channel::Email, is_granted, wording: "News?".into(), source: Source::Staff }
}

#[test]
fn an_address_or_a_name_with_a_phone_number_leads_to_one_customer() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    assert_eq!(shop.sell("ada@example.org"), shop.sell(" ADA@example.org"));
    let [first, second, anonymous] = ["01632 960204", "01632-960-204", ""].map(|phone| {
        let order = shop.sell_with("", |order| order.buyer.phone = Some(phone.into()));
        shop.customer_of(order)
    });
    assert_eq!((second, anonymous, shop.records().len()), (first, None, 2));
    let taken = shop.edit(first.unwrap(), |details| details.emails = ["Ada@example.org".into()].into());
    assert_eq!(taken, Err(Conflict::EmailOfOtherCustomer.into()));
}

#[test]
fn older_orders_are_linked_in_steps_between_sales_without_counting_as_changed() {
    let mut shop = Shop::with_rules(9);
    let old: Vec<_> =
        (0..LINKED_PER_TICK_MAX + 50).map(|n| shop.sell_with(&format!("{}@example.org", n % 220), |_| ())).collect();
    shop.apply(Command::Tick).unwrap();
    assert_eq!(shop.records(), []);
    let version = shop.0.state.order(old[0]).unwrap().version;
    shop.0.must(Command::RaiseRulesVersion(10));
    shop.apply(Command::Tick).unwrap();
    assert_eq!((shop.records().len(), shop.0.state.next_due_ms()), (LINKED_PER_TICK_MAX, Some(shop.0.state.now_ms())));
    let (meanwhile, position) = (shop.sell("40@example.org"), FeedPosition::end_of(shop.0.index));
    shop.apply(Command::Tick).unwrap();
    assert_eq!((shop.records().len(), shop.customer_of(old[40])), (220, Some(meanwhile)));
    assert!(!shop.0.state.is_linking_customers() && shop.0.state.change_events(SHOP, position).next().is_none());
    assert_eq!(shop.0.state.order(old[0]).unwrap().version, version);
}

#[test]
fn undoing_a_merge_returns_details_and_later_orders_but_keeps_later_edits() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let (kept, other) = (shop.sell("a@example.org"), shop.sell("b@example.org"));
    shop.edit(kept, |details| details.profile.notes = "Likes Chekhov".into()).unwrap();
    shop.edit(other, |details| (details.profile.notes, details.phone) = ("Pays cash".into(), "1234".into())).unwrap();
    let mut before = [kept, other].map(|id| shop.record(id).details.clone());
    shop.change(kept, Merge(other)).unwrap();
    assert_eq!(&*shop.record(kept).details.profile.notes, "Likes Chekhov\nPays cash");
    assert_eq!(&*shop.0.state.own_details(kept, "a@example.org").unwrap().phone, "");
    assert_eq!((shop.sell("b@example.org"), shop.0.state.orders_of_customer(kept).count()), (kept, 3));
    assert_eq!(shop.change(other, Merge(kept)), Err(Conflict::CustomerMerged.into()));
    shop.edit(kept, |details| details.profile.tags = ["Friend".into()].into()).unwrap();
    before[0].profile.tags = ["Friend".into()].into();
    shop.change(kept, Unmerge(other)).unwrap();
    assert_eq!([kept, other].map(|id| shop.record(id).details.clone()), before);
    assert_eq!([kept, other].map(|id| shop.0.state.orders_of_customer(id).count()), [1, 2]);
}

#[test]
fn a_refusal_survives_a_merge_an_import_and_a_strangers_tick() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let (kept, other) = (shop.sell("a@example.org"), shop.sell("b@example.org"));
    let tick_box = |shop: &mut Shop| shop.sell_with("a@example.org", |order| *order.consent = Some("News?".into()));
    shop.answer(other, false).unwrap();
    tick_box(&mut shop);
    assert_eq!(shop.consent(kept), Some(ConsentState::Granted));
    shop.change(kept, Merge(other)).unwrap();
    shop.import("a@example.org").unwrap();
    tick_box(&mut shop);
    assert_eq!(shop.consent(kept), Some(ConsentState::Refused));

    let request = shop.0.index;
    shop.change(kept, ConfirmConsent(request)).unwrap();
    assert_eq!(shop.consent(kept), Some(ConsentState::Granted));
    shop.answer(kept, false).unwrap();
    assert_eq!(shop.change(kept, ConfirmConsent(request)), Err(Conflict::ConsentRequestOutdated.into()));
}

#[test]
fn erasure_reaches_merged_records_and_spares_an_institution() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let [kept, other, school] = ["a@example.org", "b@example.org", "teacher@example.org"].map(|email| shop.sell(email));
    let at_desk = shop.sell_with("", |order| *order.customer = Some(other));
    shop.change(kept, Merge(other)).unwrap();
    shop.edit(school, |details| details.is_institution = true).unwrap();
    for email in ["a@example.org", "b@example.org", "teacher@example.org"] {
        shop.erase(email).unwrap();
    }
    assert_eq!((shop.records(), shop.record(school).details.emails.len()), (vec![school], 0));
    assert_eq!(&*shop.0.state.order(at_desk).unwrap().buyer.name, "");
}

#[test]
fn retention_removes_a_customer_once_neither_orders_nor_changes_are_recent() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let [_, edited] = ["a@example.org", "b@example.org"].map(|email| shop.sell(email));
    shop.0.must(Command::SetRetention(SetRetention { organization: SHOP, months: Some(1) }));
    let mut left_after = |days: u64, is_edited: bool| {
        while shop.0.now_ms < SHOW_START_MS + days * DAY_MS {
            shop.0.now_ms += DAY_MS;
            shop.0.must(Command::Tick);
        }
        if is_edited {
            shop.edit(edited, |details| details.profile.notes = "Rang".into()).unwrap();
        }
        shop.records().len()
    };
    assert_eq!([left_after(20, true), left_after(31, false), left_after(52, false)], [2, 1, 0]);
}

#[test]
fn random_changes_keep_the_invariants_and_a_merge_is_undone_exactly() {
    let mut undone = 0;
    for seed in 0..12 {
        let (mut shop, mut rng) = (Shop::with_rules(RULES_VERSION), Rng(seed));
        for _ in 0..200 {
            let (email, ids) = (format!("{}@example.org", rng.below(14)), shop.records());
            if ids.is_empty() || rng.one_in(4) {
                shop.sell(&email);
                continue;
            }
            let (a, b) = (rng.choose(&ids), rng.choose(&ids));
            let view = |shop: &Shop| [a, b].map(|id| (shop.record(id).details.clone(), shop.consent(id)));
            let (before, takings) = (view(&shop), shop.0.state.takings(ShowtimeId(1)));
            let choice = rng.below(12);
            let outcome = match choice {
                0..=3 => shop.change(a, Merge(b)),
                4 | 5 => {
                    shop.change(shop.record(b).maintenance.merged.as_ref().map_or(a, |merge| merge.into), Unmerge(b))
                }
                6 => shop.edit(a, |details| details.emails = [&[email.into()], &*details.emails].concat().into()),
                7 => shop.edit(a, |details| {
                    let mut emails = details.emails.to_vec();
                    details.profile.notes = emails.pop().unwrap_or_default();
                    details.emails = emails.into();
                }),
                8 => shop.answer(a, rng.one_in(2)),
                9 => shop.import(&email),
                10 => shop.erase(&email),
                _ => shop.apply(Command::EraseCustomer(EraseCustomer { organization: SHOP, id: a })),
            };
            assert_eq!(shop.0.state.takings(ShowtimeId(1)), takings);
            if choice < 2 && outcome.is_ok() {
                assert_eq!(shop.consent(a), before[0].1.max(before[1].1), "seed {seed}");
                shop.change(a, Unmerge(b)).unwrap();
                assert_eq!(view(&shop), before, "seed {seed}");
                undone += 1;
            }
        }
        crate::bounds::restart(&mut shop.0);
        assert_eq!(invariants::check(&shop.0.state), [""; 0], "seed {seed}");
    }
    assert!(undone > 50, "{undone}");
}
