//! An event's questions, the answers in orders, and who may change an answer until when.

use std::sync::Arc;

use booking::catalogue::EventDetails;
use booking::catalogue::prices::Per;
use booking::catalogue::questions::{AnswerKind, Question};
use booking::command::{GivenAnswer, Pay, PlaceOrder, UpdateEvent, UpdateOrder};
use booking::ids::{EventId, HoldId, OrderId, PlanId, ShowtimeId};
use booking::selling::orders::{Order, OrderStep};
use booking::state::invariants;
use booking::{Added, Command, Rejection, Reply};

use crate::finance::refunds::{Shop, online_order};
use crate::fixture::{SHOP, SHOW_START_MS, event_details, place_hold};
use crate::selling::order_editing::{empty_update, update};

fn question(id: &str, kind: AnswerKind, required: bool, per: Per) -> Arc<Question> {
    Arc::new(Question { id: id.into(), text: format!("{id}?").into(), kind, required, per, name: Added(None) })
}

fn given_answer(question: &str, ticket: Option<u16>, answer: &str) -> GivenAnswer {
    GivenAnswer { event: EventId(1), question: question.into(), ticket, answer: answer.into() }
}

fn set_questions(shop: &mut Shop, questions: Vec<Arc<Question>>) -> Result<Reply, Rejection> {
    let expected = shop.fixture.state.event(EventId(1)).unwrap().version;
    let details = EventDetails { questions, ..event_details() };
    let update = UpdateEvent { organization: SHOP, id: EventId(1), expected, details, intervals: Added(None) };
    shop.fixture.apply(Command::UpdateEvent(update), None).reply
}

/// A shop with a hold of two seats. The event asks for each guest's name and meal, and whether the party comes by car.
fn shop_with_questions() -> Shop {
    let mut shop = Shop::new();
    let meals = AnswerKind::Choice(vec!["soup".into(), "salad".into()]);
    let questions = vec![
        question("car", AnswerKind::YesNo, true, Per::Order),
        question("guest", AnswerKind::Text, true, Per::Ticket),
        question("meal", meals, false, Per::Ticket),
    ];
    set_questions(&mut shop, questions).unwrap();
    shop.fixture.must(place_hold(7, ShowtimeId(1), PlanId(1), &[0, 1]));
    shop
}

fn place_order(shop: &mut Shop, answers: Vec<GivenAnswer>, pay: Option<Pay>) -> Result<Arc<Order>, Rejection> {
    let organization = pay.as_ref().map(|_| SHOP);
    let online = online_order(OrderId(9), vec![HoldId(7)]);
    let order = PlaceOrder { answers, organization, pay: pay.unwrap_or_else(|| online.pay.clone()), ..online };
    let applied = shop.fixture.apply(Command::PlaceOrder(order.into()), None);
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
    applied.reply.map(|reply| if let Reply::Order(order) = reply { order } else { panic!("{reply:?}") })
}

fn answers_to(order: &Order, question: &str) -> Vec<(u16, String)> {
    let entry = order.questions.iter().find(|entry| &*entry.question.id == question).unwrap();
    entry.answers.iter().map(|(ticket, answer)| (*ticket, answer.to_string())).collect()
}

#[test]
fn missing_and_invalid_answers_are_rejected_naming_the_question() {
    let mut shop = shop_with_questions();
    let (car, ada, ben) = (
        given_answer("car", None, "no"),
        given_answer("guest", Some(0), "Ada"),
        given_answer("guest", Some(1), " Ben "),
    );
    for (answers, question, ticket) in [
        (vec![], "car", None),
        (vec![car.clone()], "guest", Some(0)),
        (vec![car.clone(), ada.clone()], "guest", Some(1)),
        (vec![car.clone(), ada.clone(), given_answer("guest", Some(1), "  ")], "guest", Some(1)),
        (vec![given_answer("car", None, "perhaps"), ada.clone(), ben.clone()], "car", None),
        (vec![given_answer("car", Some(0), "no")], "car", Some(0)),
        (vec![given_answer("guest", None, "Ada")], "guest", None),
        (vec![given_answer("guest", Some(2), "Cid")], "guest", Some(2)),
        (vec![given_answer("guest", Some(0), &"x".repeat(501))], "guest", Some(0)),
        (vec![given_answer("meal", Some(0), "fish")], "meal", Some(0)),
        (vec![given_answer("shoes", None, "43")], "shoes", None),
    ] {
        let rejected = place_order(&mut shop, answers, None).unwrap_err();
        let Rejection::BadAnswer { event, question: named, ticket: named_ticket, .. } = &rejected else {
            panic!("{rejected:?}")
        };
        assert_eq!((*event, &**named, *named_ticket), (EventId(1), question, ticket), "{rejected:?}");
    }
    let order = place_order(&mut shop, vec![car, ben, ada, given_answer("meal", Some(1), "soup")], None).unwrap();
    assert_eq!(answers_to(&order, "car"), [(0, "no".to_owned())]);
    assert_eq!(answers_to(&order, "guest"), [(0, "Ada".to_owned()), (1, "Ben".to_owned())]);
    assert_eq!(answers_to(&order, "meal"), [(1, "soup".to_owned())]);

    // The order keeps the questions it was asked, even if staff change the event's questions later.
    set_questions(&mut shop, vec![question("car", AnswerKind::Text, true, Per::Ticket)]).unwrap();
    assert_eq!(shop.get(OrderId(9)), order);
}

#[test]
fn box_office_may_omit_answers_but_not_give_invalid_ones() {
    let mut shop = shop_with_questions();
    let rejected = place_order(&mut shop, vec![given_answer("meal", Some(0), "fish")], Some(Pay::Cash));
    assert!(matches!(rejected, Err(Rejection::BadAnswer { .. })), "{rejected:?}");
    let order = place_order(&mut shop, vec![given_answer("guest", Some(1), "Ben")], Some(Pay::Cash)).unwrap();
    assert_eq!(answers_to(&order, "guest"), [(1, "Ben".to_owned())]);
}

#[test]
fn buyers_correct_answers_until_the_show_starts_and_staff_at_any_time() {
    let mut shop = shop_with_questions();
    let names = vec![
        given_answer("car", None, "no"),
        given_answer("guest", Some(0), "Ada"),
        given_answer("guest", Some(1), "Ben"),
    ];
    place_order(&mut shop, names, None).unwrap();
    let id = OrderId(9);
    let total = shop.get(id).total;
    shop.report_payment(id, booking::command::PaymentEvent::Captured { amount: total });
    let change = |organization, answers| UpdateOrder { answers, ..empty_update(id, organization) };
    update(&mut shop, change(None, vec![given_answer("guest", Some(1), "Cid")])).unwrap();
    assert_eq!(answers_to(&shop.get(id), "guest"), [(0, "Ada".to_owned()), (1, "Cid".to_owned())]);
    assert_eq!(shop.get(id).history.last().unwrap().2, OrderStep::AnswersChanged);
    let rejected = update(&mut shop, change(None, vec![given_answer("guest", Some(1), "")]));
    assert!(matches!(rejected, Err(Rejection::BadAnswer { .. })), "{rejected:?}");
    update(&mut shop, change(Some(SHOP), vec![given_answer("guest", Some(0), "")])).unwrap();
    assert_eq!(answers_to(&shop.get(id), "guest"), [(1, "Cid".to_owned())]);

    shop.fixture.now_ms = SHOW_START_MS;
    let late = update(&mut shop, change(None, vec![given_answer("guest", Some(1), "Dan")]));
    assert!(matches!(late, Err(Rejection::Violating(_))), "{late:?}");
    update(&mut shop, change(Some(SHOP), vec![given_answer("guest", Some(1), "Dan")])).unwrap();
    assert_eq!(answers_to(&shop.get(id), "guest"), [(1, "Dan".to_owned())]);
}

#[test]
fn invalid_questions_are_rejected() {
    let mut shop = Shop::new();
    let choice = |choices: &[&str]| AnswerKind::Choice(choices.iter().map(|c| (*c).into()).collect());
    let per_order = |id: &str, kind| question(id, kind, true, Per::Order);
    for wrong in [
        vec![per_order("a", AnswerKind::Text), per_order("a", AnswerKind::YesNo)],
        vec![per_order("", AnswerKind::Text)],
        vec![per_order("a", choice(&["one"]))],
        vec![per_order("a", choice(&["one", "two", "one"]))],
        vec![per_order("a", choice(&["one", " two"]))],
        vec![per_order("a", choice(&["one", ""]))],
        (0..21).map(|n| per_order(&n.to_string(), AnswerKind::Text)).collect(),
    ] {
        let rejected = set_questions(&mut shop, wrong.clone());
        assert!(matches!(rejected, Err(Rejection::Violating(_))), "{wrong:?}: {rejected:?}");
    }
}
