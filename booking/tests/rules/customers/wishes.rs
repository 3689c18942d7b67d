//! What customers have said is kept: refusals outlast erasures and imports, and new contact details reach bookings.

use booking::command::CustomerChange::{Consent, Merge};
use booking::command::{
    EditCustomerAndBookings, EraseCustomer, ImportCustomers, LinksOf, ReplaceLinks, SetRetention, UndoMerge,
};
use booking::customers::consent::ConsentState::{Granted, Refused};
use booking::customers::consent::{Channel, ConsentAnswer, Source};
use booking::customers::importing::{ImportedCustomer, RowOutcome};
use booking::customers::{CustomerDetails, CustomerProfile, phone_numbers};
use booking::ids::{CustomerId, OrderId, PlanId, ShowtimeId};
use booking::limits::DAY_MS;
use booking::selling::orders::Waiver;
use booking::{Added, Command, Idempotency, Payload as _, RULES_VERSION, Reply};

use super::records::{Shop, answer};
use crate::fixture;
use crate::fixture::{SHOP, SHOW_START_MS};

fn person(name: &str, emails: &[&str], phone: &str, address: &str) -> CustomerDetails {
    CustomerDetails {
        name: name.into(),
        is_institution: false,
        emails: emails.iter().map(|email| Box::from(*email)).collect(),
        phone: phone.into(),
        profile: CustomerProfile { postal_address: address.into(), ..CustomerProfile::default() }.into(),
    }
}

/// Imports one row that gives the same answer for every channel, and returns its customer unless it is refused.
fn import(shop: &mut Shop, details: CustomerDetails, is_granted: Option<bool>) -> Option<CustomerId> {
    let answers = |is_granted| {
        Channel::ALL.map(|channel| ConsentAnswer { channel, source: Source::Import, ..answer(is_granted) })
    };
    let consents = is_granted.into_iter().flat_map(answers).collect();
    let rows = vec![ImportedCustomer { details, consents, is_partial: Added(None), is_by_name: Added(None) }];
    let reply = shop.0.must(ImportCustomers { organization: SHOP, rows }.into_command()).reply;
    let Ok(Reply::ImportedCustomers(outcomes)) = reply else { panic!("{reply:?}") };
    match outcomes[0] {
        RowOutcome::Created(id) | RowOutcome::Housemate(id) | RowOutcome::Completed(id) | RowOutcome::Unchanged(id) => {
            Some(id)
        }
        RowOutcome::Refused(_) => None,
    }
}

fn allowed(shop: &Shop, id: CustomerId) -> Vec<Channel> {
    Channel::ALL.into_iter().filter(|channel| shop.0.state.may_market(id, *channel)).collect()
}

#[test]
fn a_refusal_outlasts_every_way_to_lose_its_record_for_every_way_to_recognise_the_person() {
    let pia = || person("Pia Hart", &["pia@example.org", "hart@example.com"], "01632 960204", "1 High Street");
    let removals: [fn(&mut Shop, CustomerId); 4] = [
        |shop, _| ["hart@example.com", "pia@example.org"].into_iter().for_each(|email| shop.erase(email).unwrap()),
        |shop, id| shop.apply(EraseCustomer { organization: SHOP, id }.into_command()).unwrap(),
        |shop, id| shop.edit(id, |details| *details = person("Pia Lowe", &["lowe@example.org"], "", "")).unwrap(),
        |shop, _| {
            shop.0.must(Command::SetRetention(SetRetention { organization: SHOP, months: Some(1) }));
            shop.0.now_ms += 31 * DAY_MS;
            shop.0.must(Command::Tick);
        },
    ];
    let again = [
        person("Pia Hart", &["PIA@example.org"], "", ""),
        person("P. H.", &["hart@example.com"], "", ""),
        person("PIA HART", &[], "+44 1632 960204", ""),
        person("Pia Hart", &["new@example.org"], "", "1, High Street"),
    ];
    for (nth, remove) in removals.into_iter().enumerate() {
        for details in &again {
            let mut shop = Shop::with_rules(RULES_VERSION);
            let id = import(&mut shop, pia(), Some(true)).unwrap();
            for channel in [Channel::Email, Channel::Post] {
                shop.change(id, Consent(ConsentAnswer { channel, source: Source::Api, ..answer(false) })).unwrap();
            }
            remove(&mut shop, id);
            let new = import(&mut shop, details.clone(), Some(true)).unwrap();
            assert_ne!(new, id);
            assert_eq!(
                (allowed(&shop, new), shop.consent(new)),
                (vec![Channel::Phone, Channel::Sms], Some(Refused)),
                "{nth}"
            );
        }
    }
}

#[test]
fn only_the_customer_or_staff_lift_a_refusal_that_was_kept() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let (kept, merged) = (shop.sell("a@example.org"), shop.sell("b@example.org"));
    shop.answer(merged, false).unwrap();
    shop.change(kept, Merge(merged)).unwrap();
    shop.apply(EraseCustomer { organization: SHOP, id: kept }.into_command()).unwrap();
    let ticked = shop.sell_with("a@example.org", |order| *order.consent = Some("News?".into()));
    let new = shop.customer_of(ticked).unwrap();
    assert_eq!(shop.consent(new), Some(Refused));

    shop.answer(new, true).unwrap();
    shop.edit(new, |details| details.emails = ["a@example.org".into(), "b@example.org".into()].into()).unwrap();
    assert_eq!(shop.consent(new), Some(Granted));
    let stranger = import(&mut shop, person("Ada", &["c@example.org"], "", ""), Some(true)).unwrap();
    assert_eq!(allowed(&shop, stranger), Channel::ALL);
}

#[test]
fn the_refusal_of_a_row_that_is_left_out_counts_before_and_after_a_consent() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let known = ["a@example.org", "b@example.org"]
        .map(|email| import(&mut shop, person("A", &[email], "", ""), Some(true)).unwrap());
    let all = person("A", &["a@example.org", "b@example.org", "c@example.org"], "", "");
    assert_eq!(import(&mut shop, all, Some(false)), None);
    let later = import(&mut shop, person("C", &["c@example.org"], "", ""), Some(true)).unwrap();
    for id in [known[0], known[1], later] {
        assert_eq!(allowed(&shop, id), []);
    }
}

#[test]
fn the_same_person_is_recognised_however_the_details_are_written_and_namesakes_are_not() {
    let (jena, other) = ("Uferweg 2\n07743 Jena", "Markt 1\n07743 Jena");
    let plain = |name, phone, address| person(name, &[], phone, address);
    let with_email = |email| person("Anke Lutz", &[email], "0171 3920041", "");
    for (first, second, is_same) in [
        (plain("Anke Lutz", "0171 3920041", ""), plain("Anke Lutz", "+49 171 3920041", ""), true),
        (plain("Anke Lutz", "0049 (0)171/3920041", ""), plain("Anke  Lutz", "1713920041", ""), true),
        (plain("Jörg Möller", "030 23125042", ""), plain("JÖRG MÖLLER", "030 23125042", ""), true),
        (plain("Işıl Groß", "030 23125042", ""), plain("IŞIL GROSS", "030 23125042", ""), true),
        (plain("Ines Kamm", "", jena), plain("Ines Kamm", "0171 3920043", "UFERWEG 2, 07743 JENA"), true),
        (plain("Ines Kamm", "0171 3920043", jena), plain("Ines Kamm", "", jena), true),
        (plain("Bea Noll", "030 23125010 / 0171 3920099", ""), plain("Bea Noll", "0171 3920099", ""), true),
        (plain("Anke Lutz", "0171 3920041", ""), with_email("anke@example.org"), true),
        (with_email("stranger@example.org"), with_email("anke@example.org"), false),
        (plain("Anke Lutz", "030 3920041", ""), plain("Anke Lutz", "040 3920041", ""), false),
        (plain("Anke Lutz", "030 23125042", "Jena"), plain("Anke Lutz", "0171 3920041", "Jena"), false),
        (plain("Anke Lutz", "030 23125042", jena), plain("Bernd Lutz", "030 23125042", jena), false),
        (plain("Anke Lutz", "", jena), plain("Anke Lutz", "", other), false),
    ] {
        let mut shop = Shop::with_rules(RULES_VERSION);
        let ids = [&first, &second, &first, &second].map(|details| import(&mut shop, details.clone(), None).unwrap());
        assert_eq!((ids[0] == ids[1], ids[2], ids[3]), (is_same, ids[0], ids[1]), "{first:?} {second:?}");
    }
    let mut released = Shop::with_rules(10);
    let ids = ["0171 3920041", "0171-39 200 41", "+49 171 3920041"]
        .map(|phone| import(&mut released, plain("A", phone, ""), None));
    assert_eq!([ids[0] == ids[1], ids[0] == ids[2]], [true, false]);
}

#[test]
fn a_field_is_divided_into_its_phone_numbers() {
    for (field, numbers) in [
        ("030/23125010", &["3023125010"][..]),
        ("+49 33203 / 1234567", &["49332031234567"]),
        ("06 12 34 56 07", &["612345607"]),
        ("030 23125010 / 0171 3920099", &["3023125010", "1713920099"]),
        ("01632 960412 07700 900413", &["1632960412", "7700900413"]),
        ("home 555-0141, work (503) 555-0142 ext. 12", &["5550141", "5035550142"]),
        ("none", &[]),
    ] {
        assert_eq!(phone_numbers(field), numbers, "{field}");
    }
}

fn edit_with_bookings(shop: &mut Shop, id: CustomerId, edit: impl FnOnce(&mut CustomerDetails)) {
    let (expected, mut details) = (shop.record(id).version, shop.record(id).details.clone());
    edit(&mut details);
    let command = EditCustomerAndBookings { organization: SHOP, id, expected, details, sms_phones: Vec::new() };
    shop.apply(command.into_command()).unwrap();
}

fn contact(shop: &Shop, order: OrderId) -> String {
    let buyer = &shop.0.state.order(order).unwrap().buyer;
    format!("{} {} {}", buyer.name, buyer.email, buyer.phone.as_deref().unwrap_or("-"))
}

#[test]
fn a_persons_new_details_reach_upcoming_orders_of_merged_records_too_and_no_past_ones() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let own = shop.sell_with("old@example.org", |order| order.buyer.phone = Some("01632 960001".into()));
    let gift = shop.sell_with("work@example.org", |order| order.buyer.name = "Ben".into());
    let stranger = shop.sell_with("other@example.org", |_| ());
    let [id, merged] = [own, gift].map(|order| shop.customer_of(order).unwrap());
    shop.change(id, Merge(merged)).unwrap();
    edit_with_bookings(&mut shop, id, |details| *details = person("Ada Low", &["new@example.org"], "01632 960002", ""));
    let updated =
        ["Ada Low new@example.org 01632 960002", "Ben new@example.org 01632 960002", "Ada other@example.org -"];
    assert_eq!([own, gift, stranger].map(|order| contact(&shop, order)), updated);

    shop.0.now_ms = SHOW_START_MS + DAY_MS;
    edit_with_bookings(&mut shop, id, |details| details.emails = ["later@example.org".into()].into());
    assert_eq!(contact(&shop, own), updated[0]);
}

#[test]
fn replacing_a_customers_links_takes_a_former_address_off_past_orders() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let order = shop.sell_with("stranger@example.org", |_| ());
    let id = shop.customer_of(order).unwrap();
    shop.0.now_ms = SHOW_START_MS + DAY_MS;
    edit_with_bookings(&mut shop, id, |details| details.emails = ["ada@example.org".into()].into());
    assert_eq!(contact(&shop, order), "Ada stranger@example.org -");
    shop.apply(ReplaceLinks { organization: SHOP, of: LinksOf::Customer(id) }.into_command()).unwrap();
    assert_eq!(contact(&shop, order), "Ada ada@example.org -");
}

#[test]
fn a_later_change_reaches_a_booking_that_an_earlier_one_left_alone() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let order = shop.sell_with("first@example.org", |_| ());
    let id = shop.customer_of(order).unwrap();
    shop.edit(id, |details| details.emails = ["second@example.org".into()].into()).unwrap();
    edit_with_bookings(&mut shop, id, |details| details.profile.notes = "Rang".into());
    assert_eq!(contact(&shop, order), "Ada first@example.org -");
    edit_with_bookings(&mut shop, id, |details| details.emails = ["third@example.org".into()].into());
    assert_eq!(contact(&shop, order), "Ada third@example.org -");

    assert_eq!(shop.0.state.former_emails(id), ["first@example.org", "second@example.org"]);
    shop.sell("first@example.org");
    shop.erase("second@example.org").unwrap();
    assert_eq!(shop.0.state.former_emails(id), [""; 0], "one is a stranger's now, and one is erased");
}

#[test]
fn undoing_a_merge_takes_the_other_persons_new_details_off_earlier_bookings() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let orders = [("Mark", "mk@example.org", "0664 400001"), ("Marc", "mg@example.org", "0664 400002")].map(
        |(name, email, phone)| {
            shop.sell_with(email, |order| (order.buyer.name, order.buyer.phone) = (name.into(), Some(phone.into())))
        },
    );
    let [mark, namesake] = orders.map(|order| shop.customer_of(order).unwrap());
    shop.0.now_ms += 1;
    shop.change(mark, Merge(namesake)).unwrap();
    edit_with_bookings(&mut shop, mark, |details| *details = person("Mark", &["new@example.org"], "0664 400009", ""));
    let (moved_orders, moved_reservations, corrects_contacts, restores_credit) = Default::default();
    let undo = UndoMerge {
        organization: SHOP,
        id: mark,
        other: namesake,
        moved_orders,
        moved_reservations,
        corrects_contacts,
        restores_credit,
    };
    shop.apply(undo.into_command()).unwrap();
    let expected = ["Mark new@example.org 0664 400009", "Marc mg@example.org 0664 400002"];
    assert_eq!(orders.map(|order| contact(&shop, order)), expected);
    assert_eq!(shop.sell("mg@example.org"), namesake);
    assert_eq!(shop.0.state.former_emails(mark), ["mk@example.org"]);
}

#[test]
fn a_schools_bookings_keep_the_teachers_who_stay() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    let school =
        |emails: &[&str], phone| CustomerDetails { is_institution: true, ..person("School", emails, phone, "") };
    let id = import(&mut shop, school(&["a@example.org", "b@example.org"], "01632 960001"), None).unwrap();
    let orders = [("a@example.org", "07700 900001"), ("b@example.org", "+44 1632 960001")]
        .map(|(email, phone)| shop.sell_with(email, |order| order.buyer.phone = Some(phone.into())));
    edit_with_bookings(&mut shop, id, |details| *details = school(&["c@example.org", "a@example.org"], "01632 960002"));
    assert_eq!(
        orders.map(|order| contact(&shop, order)),
        ["Ada a@example.org 07700 900001", "Ada c@example.org 01632 960002"]
    );
}

#[test]
fn an_erasure_leaves_the_name_in_no_record_and_a_repeated_sale_still_happens_once() {
    let mut shop = Shop::with_rules(RULES_VERSION);
    shop.0.must(fixture::place_hold(1, ShowtimeId(1), PlanId(1), &[0]));
    let Command::PlaceOrder(mut sale) = fixture::sell(1, 1) else { unreachable!() };
    (sale.buyer.name, sale.buyer.email) = ("Quillfeather".into(), "quill@example.org".into());
    *sale.waiver = Some(Waiver { reason: "Friend of Quillfeather".into(), ..Waiver::default() }.into());
    let (sale, key) = (Command::PlaceOrder(sale), Some(Idempotency { key: 1, fingerprint: 2, minted: false }));
    shop.0.apply(sale.clone(), key).reply.unwrap();
    let id = shop.customer_of(OrderId(1)).unwrap();
    shop.change(id, Consent(ConsentAnswer { wording: "Quillfeather rang".into(), ..answer(false) })).unwrap();
    edit_with_bookings(&mut shop, id, |details| details.emails = ["quill@example.com".into()].into());
    shop.erase("quill@example.com").unwrap();
    shop.0
        .state
        .records(&mut |key, record| assert!(!format!("{record:?}").to_lowercase().contains("quill"), "{key:?}"));
    let repeated = shop.0.apply(sale, key);
    assert!(repeated.replayed && matches!(repeated.reply, Ok(Reply::Order(order)) if order.id == OrderId(1)));
}
