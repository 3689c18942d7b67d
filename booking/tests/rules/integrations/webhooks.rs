//! Webhooks: which deliveries are due, and the effect of each HTTP status.

use booking::command::rejection::Conflict;
use booking::command::{ChangeWebhook, ReportDelivery, WebhookChange};
use booking::finance::merchants::Sealed;
use booking::ids::{OrganizationId, WebhookId};
use booking::integrations::change_feed::FeedPosition;
use booking::integrations::webhooks::deliveries::{DeliveryId, DeliveryState, Outcome};
use booking::integrations::webhooks::{OffReason, Settings};
use booking::limits::{CHANGE_EVENT_KEPT_MS, DELIVERED_KEPT_MAX, DELIVERY_RETRY_MS, WEBHOOKS_MAX};
use booking::state::invariants;
use booking::{Change, Command, Rejection, Resource};

use crate::finance::refunds::Shop;
use crate::fixture::SHOP;

const HOOK: WebhookId = WebhookId(1);

fn settings(types: &str) -> Settings {
    Settings { url: "https://example.org/secret".into(), description: "".into(), types: [types.into()].into() }
}

fn change_webhook(shop: &mut Shop, id: WebhookId, change: WebhookChange) -> Result<(), Rejection> {
    let command = Command::ChangeWebhook(ChangeWebhook { organization: SHOP, id, change }.into());
    shop.fixture.apply(command, None).reply.map(drop)
}

fn create(types: &str) -> WebhookChange {
    WebhookChange::Create { settings: settings(types), secret: Sealed([1].into()) }
}

fn shop_with_webhook(types: &str) -> Shop {
    let mut shop = Shop::new();
    change_webhook(&mut shop, HOOK, create(types)).unwrap();
    shop
}

fn due(shop: &Shop) -> Vec<DeliveryId> {
    let state = &shop.fixture.state;
    state.deliveries_after(None).filter(|id| state.due_delivery(*id).is_some()).collect()
}

fn due_kinds(shop: &Shop) -> Vec<&'static str> {
    due(shop).iter().map(|id| shop.fixture.state.change_event(id.change_event).unwrap().kind.name()).collect()
}

fn report_status(shop: &mut Shop, id: DeliveryId, status: u16) -> Vec<Change> {
    let report = ReportDelivery { id, took_ms: 5, outcome: Outcome::Status(status) };
    shop.fixture.must(Command::ReportDelivery(report)).changes
}

fn counts(shop: &Shop) -> [u32; 3] {
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
    let states = [DeliveryState::Waiting, DeliveryState::Delivered, DeliveryState::Failed];
    states.map(|state| shop.fixture.state.deliveries_count(HOOK, state))
}

fn disabled_reason(shop: &Shop) -> Option<OffReason> {
    shop.fixture.state.webhook(HOOK).unwrap().off
}

#[test]
fn failing_delivery_blocks_only_later_events_of_the_same_order() {
    let mut shop = shop_with_webhook("order.*");
    shop.paid_order(&[(1, &[0])]);
    shop.paid_order(&[(1, &[1])]);
    assert_eq!((due_kinds(&shop), counts(&shop)), (vec!["order.placed"; 2], [4, 0, 0]));
    let [first, second] = due(&shop)[..] else { panic!() };
    assert!(report_status(&mut shop, first, 500).is_empty());
    let changes = report_status(&mut shop, second, 204);
    assert_eq!(due_kinds(&shop), ["order.placed", "order.paid"]);
    assert_eq!(changes, [Change::DeliveryDue(due(&shop)[1])]);
    report_status(&mut shop, second, 500);
    assert_eq!(counts(&shop), [3, 1, 0], "a late report of a deposed leader changes nothing");
}

#[test]
fn delivery_fails_after_three_days_and_a_dead_webhook_is_disabled() {
    let mut shop = shop_with_webhook("order.paid");
    for seat in 0..3 {
        shop.paid_order(&[(1, &[seat])]);
    }
    let [first, second, third] = due(&shop)[..] else { panic!() };
    shop.fixture.now_ms += DELIVERY_RETRY_MS - 1;
    report_status(&mut shop, first, 302);
    report_status(&mut shop, second, 200);
    assert_eq!(counts(&shop), [2, 1, 0]);
    shop.fixture.now_ms += 1;
    report_status(&mut shop, first, 500);
    assert_eq!((counts(&shop), disabled_reason(&shop)), ([1, 1, 1], None), "it does accept others");
    shop.fixture.now_ms += DELIVERY_RETRY_MS;
    report_status(&mut shop, third, 500);
    assert_eq!((counts(&shop), disabled_reason(&shop)), ([0, 1, 2], Some(OffReason::Failing)));
    assert_eq!(change_webhook(&mut shop, HOOK, WebhookChange::Resend(None)), Err(Conflict::WebhookOff.into()));
    change_webhook(&mut shop, HOOK, WebhookChange::Update { settings: settings("order.paid"), is_on: Some(true) })
        .unwrap();
    change_webhook(&mut shop, HOOK, WebhookChange::Resend(None)).unwrap();
    report_status(&mut shop, first, 500);
    assert_eq!(due(&shop), [first, third], "they have three days again");
}

#[test]
fn status_410_disables_a_webhook_and_enabling_it_resumes_deliveries() {
    let mut shop = shop_with_webhook("order.*");
    shop.paid_order(&[(1, &[0])]);
    let first = due(&shop)[0];
    report_status(&mut shop, first, 410);
    shop.paid_order(&[(1, &[1])]);
    assert_eq!((disabled_reason(&shop), due(&shop), counts(&shop)), (Some(OffReason::Gone), vec![], [1, 0, 1]));
    change_webhook(&mut shop, HOOK, WebhookChange::Update { settings: settings("*"), is_on: None }).unwrap();
    assert_eq!(disabled_reason(&shop), Some(OffReason::Gone));
    change_webhook(&mut shop, HOOK, WebhookChange::Update { settings: settings("*"), is_on: Some(true) }).unwrap();
    assert_eq!(due_kinds(&shop), ["order.paid"]);
}

#[test]
fn test_event_goes_to_one_webhook_once_and_is_not_in_the_feed() {
    let mut shop = shop_with_webhook("order.paid");
    change_webhook(&mut shop, WebhookId(2), create("*")).unwrap();
    let start = FeedPosition::end_of(shop.fixture.index);
    change_webhook(&mut shop, HOOK, WebhookChange::Test).unwrap();
    assert_eq!((due_kinds(&shop), shop.fixture.state.change_events(SHOP, start).count()), (vec!["webhook.test"], 0));
    let test = due(&shop)[0];
    report_status(&mut shop, test, 500);
    assert_eq!((counts(&shop), disabled_reason(&shop)), ([0, 0, 1], None));
}

#[test]
fn delivery_log_is_bounded_and_expires_with_the_feed() {
    let mut shop = shop_with_webhook("order.paid");
    for _ in 0..=DELIVERED_KEPT_MAX {
        change_webhook(&mut shop, HOOK, WebhookChange::Test).unwrap();
        let test = shop.fixture.state.deliveries_to(HOOK, DeliveryState::Waiting, None).next().unwrap();
        report_status(&mut shop, test, 200);
    }
    shop.paid_order(&[(1, &[0])]);
    assert_eq!(counts(&shop), [1, DELIVERED_KEPT_MAX, 0]);
    change_webhook(&mut shop, HOOK, WebhookChange::Delete).unwrap();
    assert!(due(&shop).is_empty());
    shop.fixture.now_ms += CHANGE_EVENT_KEPT_MS;
    for _ in 0..20 {
        shop.fixture.must(Command::Tick);
    }
    assert_eq!(counts(&shop), [0; 3]);
}

#[test]
fn webhooks_are_private_to_an_organization_and_limited_in_number() {
    let mut shop = shop_with_webhook("*");
    let foreign = ChangeWebhook { organization: OrganizationId(9), id: HOOK, change: WebhookChange::Delete };
    assert_eq!(
        shop.fixture.apply(Command::ChangeWebhook(foreign.into()), None).reply,
        Err(Rejection::NotFound(Resource::Webhook))
    );
    assert_eq!(&*shop.fixture.state.audit_entries(SHOP).next_back().unwrap().name, "example.org", "without the path");
    let created = (2..20).filter(|id| change_webhook(&mut shop, WebhookId(*id), create("*")).is_ok()).count();
    assert_eq!(created + 1, WEBHOOKS_MAX);
}
