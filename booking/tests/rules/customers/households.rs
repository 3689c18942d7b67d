//! Households: sharing an address, and what that means for consent, imports, merges and erasure.

use booking::command::CustomerChange::{Consent, Merge, Unmerge};
use booking::command::rejection::Conflict;
use booking::command::{EraseCustomer, ImportCustomers};
use booking::customers::CustomerDetails;
use booking::customers::consent::ConsentState::{Granted, Refused};
use booking::customers::consent::{Channel, ConsentAnswer, Source};
use booking::customers::importing::{ImportedCustomer, RowOutcome};
use booking::ids::{CustomerId, OrderId};
use booking::limits::HOUSEHOLD_MAX;
use booking::state::invariants;
use booking::{Added, Payload as _, RULES_VERSION, Rejection, Reply};
use seeded::Rng;

use super::records::{Shop, answer};
use crate::fixture::SHOP;

const HOME: &str = "home@example.org";

fn person(name: &str, email: &str, number: Option<&str>) -> CustomerDetails {
    let emails = Some(email).filter(|email| !email.is_empty()).map(Box::from).into_iter().collect();
    let mut details = CustomerDetails { name: name.into(), emails, ..CustomerDetails::default() };
    *details.profile.number = number.map(Box::from);
    details
}

impl Shop {
    /// A sale to somebody who says that they are nobody of another name.
    fn sell_to(&mut self, name: &str, email: &str) -> (OrderId, CustomerId) {
        let order =
            self.sell_with(email, |order| (order.buyer.name, *order.buyer.is_by_name) = (name.into(), Some(())));
        (order, self.customer_of(order).unwrap())
    }

    fn with_couple() -> (Self, [CustomerId; 2]) {
        let mut shop = Self::with_rules(RULES_VERSION);
        let couple = ["Käthe Schäfer", "Hans Schäfer"].map(|name| shop.sell_to(name, HOME).1);
        (shop, couple)
    }

    fn import_row(&mut self, details: CustomerDetails, is_by_name: bool) -> RowOutcome {
        let (is_partial, is_by_name) = (Added(None), Added(is_by_name.then_some(())));
        let rows = vec![ImportedCustomer { details, consents: Vec::new(), is_partial, is_by_name }];
        let reply = self.0.apply(ImportCustomers { organization: SHOP, rows }.into_command(), None).reply;
        assert_eq!(invariants::check(&self.0.state), [""; 0]);
        let Ok(Reply::ImportedCustomers(outcomes)) = reply else { panic!("{reply:?}") };
        outcomes[0].clone()
    }

    fn erase_customer(&mut self, id: CustomerId) -> Result<(), Rejection> {
        self.apply(EraseCustomer { organization: SHOP, id }.into_command())
    }

    fn housemates(&self, id: CustomerId) -> Vec<CustomerId> {
        self.0.state.housemates(&self.record(id)).map(|other| other.id).collect()
    }
}

#[test]
fn an_order_goes_to_the_person_with_its_name_and_otherwise_to_the_first() {
    let (mut shop, [her, him]) = Shop::with_couple();
    assert_eq!(shop.housemates(her), [him]);
    for (name, expected) in [("SCHÄFER, Hans", him), ("Käthe Schäfer", her), ("H. Schäfer", her)] {
        let order = shop.sell_with(HOME, |order| order.buyer.name = name.into());
        assert_eq!(shop.customer_of(order), Some(expected), "{name}");
    }
    assert_eq!(shop.sell_to("hans schäfer", HOME).1, him);
}

#[test]
fn only_a_household_shares_an_address_and_it_ends_with_its_second_person() {
    let (mut shop, [her, him]) = Shop::with_couple();
    let stranger = shop.sell("other@example.org");
    let taken = Err(Conflict::EmailOfOtherCustomer.into());
    assert_eq!(shop.edit(stranger, |details| details.emails = [HOME.into()].into()), taken);
    assert_eq!(shop.edit(her, |details| *details.profile.household = None), taken);
    shop.edit(stranger, |details| (details.emails, *details.profile.household) = ([HOME.into()].into(), Some(him)))
        .unwrap();
    shop.edit(her, |details| (details.emails, *details.profile.household) = Default::default()).unwrap();
    assert_eq!((shop.housemates(her), shop.housemates(him)), (vec![], vec![stranger]));
    shop.erase_customer(stranger).unwrap();
    assert_eq!(shop.record(him).household(), None);
}

#[test]
fn a_full_household_refuses_the_next_person() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let outcomes: Vec<_> =
        (0..=HOUSEHOLD_MAX).map(|n| shop.import_row(person(&format!("P{n}"), HOME, None), true)).collect();
    assert_eq!(outcomes.last(), Some(&RowOutcome::Refused(Conflict::HouseholdFull { max: HOUSEHOLD_MAX }.into())));
    assert_eq!(shop.0.state.customer_count(SHOP), HOUSEHOLD_MAX);
}

#[test]
fn a_refusal_binds_the_address_even_after_its_customer_is_erased() {
    let (mut shop, [her, him]) = Shop::with_couple();
    shop.answer(her, false).unwrap();
    shop.answer(him, true).unwrap();
    assert_eq!(shop.consent(him), Some(Refused));
    shop.answer(her, true).unwrap();
    assert_eq!(shop.consent(him), Some(Granted));

    let by_owner = |is_granted| Consent(ConsentAnswer { source: Source::Account, ..answer(is_granted) });
    shop.change(him, by_owner(false)).unwrap();
    shop.change(him, by_owner(true)).unwrap();
    assert_eq!([her, him].map(|id| shop.consent(id)), [Some(Granted); 2], "whoever reads the address answers for it");

    shop.answer(her, false).unwrap();
    shop.answer(him, true).unwrap();
    shop.erase_customer(her).unwrap();
    assert_eq!(shop.consent(him), Some(Refused));
}

#[test]
fn a_refusal_binds_a_shared_postal_address_and_any_record_with_its_phone_number() {
    let (mut shop, [her, him]) = Shop::with_couple();
    let stranger = shop.sell("other@example.org");
    for (id, phone) in [(her, "01632 960204"), (him, "01632 960999"), (stranger, "+44 1632 960204")] {
        shop.edit(id, |details| (details.phone, details.profile.postal_address) = (phone.into(), "Ring 2".into()))
            .unwrap();
        for channel in [Channel::Post, Channel::Phone] {
            shop.change(id, Consent(ConsentAnswer { channel, ..answer(id != her) })).unwrap();
        }
    }
    let allowed = |id| [Channel::Post, Channel::Phone].map(|channel| shop.0.state.may_market(id, channel));
    assert_eq!([allowed(him), allowed(stranger)], [[false, true], [true, false]]);
}

#[test]
fn a_refusal_leaves_the_address_with_the_person_who_made_it() {
    let (mut shop, [her, him]) = Shop::with_couple();
    for channel in [Channel::Email, Channel::Post] {
        for (id, is_granted) in [(her, true), (him, false)] {
            shop.change(id, Consent(ConsentAnswer { channel, ..answer(is_granted) })).unwrap();
        }
    }
    shop.edit(him, |details| details.emails = ["own@example.org".into()].into()).unwrap();
    shop.edit(her, |details| details.phone = "01 234567".into()).unwrap();
    for channel in [Channel::Email, Channel::Post] {
        assert_eq!([her, him].map(|id| shop.0.state.may_market(id, channel)), [true, false], "{channel:?}");
    }
}

#[test]
fn a_row_with_a_customers_number_and_nothing_else_of_theirs_is_refused() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let RowOutcome::Created(id) = shop.import_row(person("Hanna Berg", HOME, Some("ST-1")), true) else { panic!() };
    let stranger = shop.import_row(person("Xandl", "xandl@example.org", Some("st-1")), true);
    assert_eq!(stranger, RowOutcome::Refused(Conflict::CustomerNumberTaken.into()));
    assert_eq!(shop.import_row(person("Hanna Tal", HOME, Some("ST-1")), true), RowOutcome::Unchanged(id));
}

#[test]
fn a_teachers_tick_is_not_the_consent_of_the_school() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let school = shop.sell("office@example.org");
    let emails = ["office@example.org", "teacher@example.org"];
    shop.edit(school, |details| (details.is_institution, details.emails) = (true, emails.map(Box::from).into()))
        .unwrap();
    for (email, expected) in [(emails[1], None), (emails[0], Some(Granted))] {
        shop.sell_with(email, |order| *order.consent = Some("News?".into()));
        assert_eq!(shop.consent(school), expected);
    }
}

#[test]
fn an_import_keeps_a_couple_apart_by_name_or_number_and_can_be_repeated() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let RowOutcome::Created(her) = shop.import_row(person("Käthe Schäfer", HOME, Some("0017")), false) else {
        panic!()
    };
    assert_eq!(shop.import_row(person("Hans Schäfer", HOME, None), false), RowOutcome::Unchanged(her));
    let RowOutcome::Housemate(him) = shop.import_row(person("Hans Schäfer", HOME, None), true) else { panic!() };
    assert_eq!(shop.import_row(person("Hans Schäfer", HOME, Some("18")), false), RowOutcome::Completed(him));
    assert!(matches!(shop.import_row(person("Hans Schäfer", HOME, Some("19")), false), RowOutcome::Housemate(_)));
    assert_eq!(shop.import_row(person("K. Schäfer", "", Some("17")), true), RowOutcome::Unchanged(her));
    assert!(matches!(shop.import_row(person("Helga Stein", "", Some("20")), true), RowOutcome::Created(_)));
    let taken = shop.edit(him, |details| *details.profile.number = Some("17".into()));
    assert_eq!(taken, Err(Conflict::CustomerNumberTaken.into()));
}

#[test]
fn a_merged_record_keeps_its_number_and_gets_its_household_back() {
    let (mut shop, [her, him]) = Shop::with_couple();
    let twin = shop.sell("work@example.org");
    for (id, number) in [(him, "18"), (twin, "99")] {
        shop.edit(id, |details| *details.profile.number = Some(number.into())).unwrap();
    }
    shop.change(twin, Merge(him)).unwrap();
    assert_eq!((shop.housemates(her), shop.0.state.customer_by_number(SHOP, "18").unwrap().id), (vec![twin], twin));
    shop.change(twin, Unmerge(him)).unwrap();
    assert_eq!((shop.housemates(her), shop.housemates(twin)), (vec![him], vec![]));

    shop.change(her, Merge(him)).unwrap();
    let (order, _) = shop.sell_to("Käthe Schäfer", HOME);
    shop.change(her, Unmerge(him)).unwrap();
    assert_eq!((shop.housemates(her), shop.customer_of(order)), (vec![him], Some(her)));

    shop.sell_to("Twin's wife", "work@example.org");
    assert_eq!(shop.change(twin, Merge(him)), Err(Conflict::OtherHousehold.into()));
}

#[test]
fn erasing_one_leaves_the_other_and_their_address_is_not_erased() {
    let (mut shop, [her, him]) = Shop::with_couple();
    let orders = ["Käthe Schäfer", "Hans Schäfer"].map(|name| shop.sell_to(name, HOME).0);
    assert_eq!(shop.erase(HOME), Err(Conflict::SharedAddress.into()));
    shop.erase_customer(her).unwrap();
    assert_eq!(orders.map(|id| shop.0.state.order(id).unwrap().buyer.email.to_string()), ["", HOME]);
    assert_eq!(shop.records(), [him]);
}

#[test]
fn random_changes_keep_an_address_in_one_household_and_a_number_with_one_customer() {
    let mut shared = 0;
    for seed in 0..12 {
        let (mut shop, mut rng) = (Shop::with_rules(RULES_VERSION), Rng(seed));
        for _ in 0..200 {
            let (name, email) = (format!("P{}", rng.below(4)), format!("{}@example.org", rng.below(8)));
            let (number, ids) = (rng.below(12).to_string(), shop.records());
            if ids.is_empty() || rng.one_in(4) {
                shop.sell_to(&name, &email);
                continue;
            }
            let (a, b) = (rng.choose(&ids), rng.choose(&ids));
            // `apply` checks the invariants, whether or not the change is refused.
            drop(match rng.below(12) {
                0..=2 => shop.change(a, Merge(b)),
                3 | 4 => {
                    shop.change(shop.record(b).maintenance.merged.as_ref().map_or(a, |merge| merge.into), Unmerge(b))
                }
                5 => shop.edit(a, |details| *details.profile.household = rng.one_in(2).then_some(b)),
                6 => shop.edit(a, |details| details.emails = [email.into()].into()),
                7 => shop.edit(a, |details| *details.profile.number = Some(number.into())),
                8 => shop.answer(a, rng.one_in(2)),
                9 => {
                    shop.import_row(person(&name, &email, rng.one_in(2).then_some(&number)), rng.one_in(2));
                    Ok(())
                }
                10 => shop.erase(&email),
                _ => shop.erase_customer(a),
            });
            shared += usize::from(shop.0.state.is_shared_address(SHOP, &format!("{}@example.org", rng.below(8))));
        }
        crate::bounds::restart(&mut shop.0);
        assert_eq!(invariants::check(&shop.0.state), [""; 0], "seed {seed}");
    }
    assert!(shared > 50, "{shared}");
}
