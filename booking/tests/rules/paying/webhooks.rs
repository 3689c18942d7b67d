//! Webhooks: which deliveries are due, and what follows from each response.

use booking::command::{ChangeWebhook, ReportDelivery, WebhookChange};
use booking::ids::{OrganizationId, WebhookId};
use booking::limits::{DELIVERED_KEPT_MAX, DELIVERY_TRIED_MS, NOTICE_KEPT_MS, WEBHOOKS_MAX};
use booking::merchants::Sealed;
use booking::notices::Point;
use booking::rejection::Conflict;
use booking::webhooks::deliveries::{DeliveryId, DeliveryState, Outcome};
use booking::webhooks::{Off, Settings};
use booking::{Change, Command, Rejection, Thing, invariants};

use super::super::house::SHOP;
use super::refunds::Till;

const HOOK: WebhookId = WebhookId(1);

fn settings(types: &str) -> Settings {
    Settings { url: "https://example.org/secret".into(), description: "".into(), types: [types.into()].into() }
}

fn ask(till: &mut Till, id: WebhookId, change: WebhookChange) -> Result<(), Rejection> {
    let command = Command::ChangeWebhook(ChangeWebhook { organization: SHOP, id, change }.into());
    till.house.apply(command, None).reply.map(drop)
}

fn create(types: &str) -> WebhookChange {
    WebhookChange::Create { settings: settings(types), secret: Sealed([1].into()) }
}

fn hooked(types: &str) -> Till {
    let mut till = Till::new();
    ask(&mut till, HOOK, create(types)).unwrap();
    till
}

fn due(till: &Till) -> Vec<DeliveryId> {
    let state = &till.house.state;
    state.deliveries_after(None).filter(|id| state.due_delivery(*id).is_some()).collect()
}

fn due_kinds(till: &Till) -> Vec<&'static str> {
    due(till).iter().map(|id| till.house.state.notice(id.notice).unwrap().kind.name()).collect()
}

fn answer(till: &mut Till, id: DeliveryId, status: u16) -> Vec<Change> {
    let report = ReportDelivery { id, took_ms: 5, outcome: Outcome::Status(status) };
    till.house.must(Command::ReportDelivery(report)).changes
}

fn counts(till: &Till) -> [u32; 3] {
    assert_eq!(invariants::check(&till.house.state), Vec::<String>::new());
    let states = [DeliveryState::Waiting, DeliveryState::Delivered, DeliveryState::Failed];
    states.map(|state| till.house.state.deliveries_count(HOOK, state))
}

fn off(till: &Till) -> Option<Off> {
    till.house.state.webhook(HOOK).unwrap().off
}

#[test]
fn an_order_that_fails_holds_up_its_own_changes_and_no_others() {
    let mut till = hooked("order.*");
    till.paid(&[(1, &[0])]);
    till.paid(&[(1, &[1])]);
    assert_eq!((due_kinds(&till), counts(&till)), (vec!["order.placed"; 2], [4, 0, 0]));
    let [first, second] = due(&till)[..] else { panic!() };
    assert!(answer(&mut till, first, 500).is_empty());
    let changes = answer(&mut till, second, 204);
    assert_eq!(due_kinds(&till), ["order.placed", "order.paid"]);
    assert_eq!(changes, [Change::DeliveryDue(due(&till)[1])]);
    answer(&mut till, second, 500);
    assert_eq!(counts(&till), [3, 1, 0], "a late report of a deposed leader changes nothing");
}

#[test]
fn a_delivery_is_given_up_after_three_days_and_a_dead_webhook_is_switched_off() {
    let mut till = hooked("order.paid");
    for seat in 0..3 {
        till.paid(&[(1, &[seat])]);
    }
    let [first, second, third] = due(&till)[..] else { panic!() };
    till.house.now_ms += DELIVERY_TRIED_MS - 1;
    answer(&mut till, first, 302);
    answer(&mut till, second, 200);
    assert_eq!(counts(&till), [2, 1, 0]);
    till.house.now_ms += 1;
    answer(&mut till, first, 500);
    assert_eq!((counts(&till), off(&till)), ([1, 1, 1], None), "it does accept others");
    till.house.now_ms += DELIVERY_TRIED_MS;
    answer(&mut till, third, 500);
    assert_eq!((counts(&till), off(&till)), ([0, 1, 2], Some(Off::Failing)));
    assert_eq!(ask(&mut till, HOOK, WebhookChange::Resend(None)), Err(Conflict::WebhookOff.into()));
    ask(&mut till, HOOK, WebhookChange::Update { settings: settings("order.paid"), is_on: Some(true) }).unwrap();
    ask(&mut till, HOOK, WebhookChange::Resend(None)).unwrap();
    answer(&mut till, first, 500);
    assert_eq!(due(&till), [first, third], "they have three days again");
}

#[test]
fn gone_switches_a_webhook_off_and_what_waits_goes_on_when_it_is_switched_on() {
    let mut till = hooked("order.*");
    till.paid(&[(1, &[0])]);
    let first = due(&till)[0];
    answer(&mut till, first, 410);
    till.paid(&[(1, &[1])]);
    assert_eq!((off(&till), due(&till), counts(&till)), (Some(Off::Gone), vec![], [1, 0, 1]));
    ask(&mut till, HOOK, WebhookChange::Update { settings: settings("*"), is_on: None }).unwrap();
    assert_eq!(off(&till), Some(Off::Gone));
    ask(&mut till, HOOK, WebhookChange::Update { settings: settings("*"), is_on: Some(true) }).unwrap();
    assert_eq!(due_kinds(&till), ["order.paid"]);
}

#[test]
fn a_test_goes_to_one_webhook_once_and_is_not_in_the_feed() {
    let mut till = hooked("order.paid");
    ask(&mut till, WebhookId(2), create("*")).unwrap();
    let start = Point::end_of(till.house.index);
    ask(&mut till, HOOK, WebhookChange::Test).unwrap();
    assert_eq!((due_kinds(&till), till.house.state.notices(SHOP, start).count()), (vec!["webhook.test"], 0));
    let test = due(&till)[0];
    answer(&mut till, test, 500);
    assert_eq!((counts(&till), off(&till)), ([0, 0, 1], None));
}

#[test]
fn the_log_is_bounded_and_ends_with_the_feed() {
    let mut till = hooked("order.paid");
    for _ in 0..=DELIVERED_KEPT_MAX {
        ask(&mut till, HOOK, WebhookChange::Test).unwrap();
        let test = till.house.state.deliveries_to(HOOK, DeliveryState::Waiting, None).next().unwrap();
        answer(&mut till, test, 200);
    }
    till.paid(&[(1, &[0])]);
    assert_eq!(counts(&till), [1, DELIVERED_KEPT_MAX, 0]);
    ask(&mut till, HOOK, WebhookChange::Delete).unwrap();
    assert!(due(&till).is_empty());
    till.house.now_ms += NOTICE_KEPT_MS;
    for _ in 0..20 {
        till.house.must(Command::Tick);
    }
    assert_eq!(counts(&till), [0; 3]);
}

#[test]
fn webhooks_belong_to_one_organization_which_has_only_so_many() {
    let mut till = hooked("*");
    let theirs = ChangeWebhook { organization: OrganizationId(9), id: HOOK, change: WebhookChange::Delete };
    assert_eq!(
        till.house.apply(Command::ChangeWebhook(theirs.into()), None).reply,
        Err(Rejection::NotFound(Thing::Webhook))
    );
    assert_eq!(&*till.house.state.deeds(SHOP).next_back().unwrap().name, "example.org", "without the path");
    let made = (2..20).filter(|id| ask(&mut till, WebhookId(*id), create("*")).is_ok()).count();
    assert_eq!(made + 1, WEBHOOKS_MAX);
}
