//! What events ask, what orders answer, and who may change that until when.

use std::sync::Arc;

use booking::catalogue::EventDetails;
use booking::catalogue::questions::{AnswerKind, Question};
use booking::command::{GivenAnswer, Pay, PlaceOrder, UpdateEvent, UpdateOrder};
use booking::ids::{EventId, HoldId, OrderId, PlanId, ShowtimeId};
use booking::orders::{Order, OrderStep};
use booking::prices::Per;
use booking::{Added, Command, Rejection, Reply, invariants};

use super::super::house::{CURTAIN_MS, SHOP, event_details, place_hold};
use super::desk::{nothing, update};
use super::refunds::{Till, online};

fn question(id: &str, kind: AnswerKind, required: bool, per: Per) -> Arc<Question> {
    Arc::new(Question { id: id.into(), text: format!("{id}?").into(), kind, required, per })
}

fn given(question: &str, ticket: Option<u16>, answer: &str) -> GivenAnswer {
    GivenAnswer { event: EventId(1), question: question.into(), ticket, answer: answer.into() }
}

fn ask(till: &mut Till, questions: Vec<Arc<Question>>) -> Result<Reply, Rejection> {
    let expected = till.house.state.event(EventId(1)).unwrap().version;
    let details = EventDetails { questions, ..event_details() };
    let update = UpdateEvent { organization: SHOP, id: EventId(1), expected, details, intervals: Added(None) };
    till.house.apply(Command::UpdateEvent(update), None).reply
}

/// A house whose guests are asked for their names, one meal each, and whether they come by car.
fn curious() -> Till {
    let mut till = Till::new();
    let meals = AnswerKind::Choice(vec!["soup".into(), "salad".into()]);
    let questions = vec![
        question("car", AnswerKind::YesNo, true, Per::Order),
        question("guest", AnswerKind::Text, true, Per::Ticket),
        question("meal", meals, false, Per::Ticket),
    ];
    ask(&mut till, questions).unwrap();
    till.house.must(place_hold(7, ShowtimeId(1), PlanId(1), &[0, 1]));
    till
}

fn place(till: &mut Till, answers: Vec<GivenAnswer>, pay: Option<Pay>) -> Result<Arc<Order>, Rejection> {
    let organization = pay.as_ref().map(|_| SHOP);
    let online = online(OrderId(9), vec![HoldId(7)]);
    let order = PlaceOrder { answers, organization, pay: pay.unwrap_or_else(|| online.pay.clone()), ..online };
    let applied = till.house.apply(Command::PlaceOrder(order.into()), None);
    assert_eq!(invariants::check(&till.house.state), Vec::<String>::new());
    applied.reply.map(|reply| if let Reply::Order(order) = reply { order } else { panic!("{reply:?}") })
}

fn said(order: &Order, question: &str) -> Vec<(u16, String)> {
    let of = order.asked.iter().find(|of| &*of.question.id == question).unwrap();
    of.answers.iter().map(|(ticket, answer)| (*ticket, answer.to_string())).collect()
}

#[test]
fn who_buys_answers_what_is_needed_and_is_told_what_is_not() {
    let mut till = curious();
    let (car, ada, ben) = (given("car", None, "no"), given("guest", Some(0), "Ada"), given("guest", Some(1), " Ben "));
    for (answers, question, ticket) in [
        (vec![], "car", None),
        (vec![car.clone()], "guest", Some(0)),
        (vec![car.clone(), ada.clone()], "guest", Some(1)),
        (vec![car.clone(), ada.clone(), given("guest", Some(1), "  ")], "guest", Some(1)),
        (vec![given("car", None, "perhaps"), ada.clone(), ben.clone()], "car", None),
        (vec![given("car", Some(0), "no")], "car", Some(0)),
        (vec![given("guest", None, "Ada")], "guest", None),
        (vec![given("guest", Some(2), "Cid")], "guest", Some(2)),
        (vec![given("guest", Some(0), &"x".repeat(501))], "guest", Some(0)),
        (vec![given("meal", Some(0), "fish")], "meal", Some(0)),
        (vec![given("shoes", None, "43")], "shoes", None),
    ] {
        let refused = place(&mut till, answers, None).unwrap_err();
        let Rejection::BadAnswer { event, question: named, ticket: of, .. } = &refused else { panic!("{refused:?}") };
        assert_eq!((*event, &**named, *of), (EventId(1), question, ticket), "{refused:?}");
    }
    let order = place(&mut till, vec![car, ben, ada, given("meal", Some(1), "soup")], None).unwrap();
    assert_eq!(said(&order, "car"), [(0, "no".to_owned())]);
    assert_eq!(said(&order, "guest"), [(0, "Ada".to_owned()), (1, "Ben".to_owned())]);
    assert_eq!(said(&order, "meal"), [(1, "soup".to_owned())]);

    // Whatever staff ask from now on, this order was asked that.
    ask(&mut till, vec![question("car", AnswerKind::Text, true, Per::Ticket)]).unwrap();
    assert_eq!(till.get(OrderId(9)), order);
}

#[test]
fn the_box_office_may_leave_answers_out_but_not_make_them_up() {
    let mut till = curious();
    let refused = place(&mut till, vec![given("meal", Some(0), "fish")], Some(Pay::Cash));
    assert!(matches!(refused, Err(Rejection::BadAnswer { .. })), "{refused:?}");
    let order = place(&mut till, vec![given("guest", Some(1), "Ben")], Some(Pay::Cash)).unwrap();
    assert_eq!(said(&order, "guest"), [(1, "Ben".to_owned())]);
}

#[test]
fn buyers_correct_answers_until_it_begins_and_staff_always() {
    let mut till = curious();
    let names = vec![given("car", None, "no"), given("guest", Some(0), "Ada"), given("guest", Some(1), "Ben")];
    place(&mut till, names, None).unwrap();
    let id = OrderId(9);
    let total = till.get(id).total;
    till.say(id, booking::command::Fact::Captured { amount: total });
    let change = |who, answers| UpdateOrder { answers, ..nothing(id, who) };
    update(&mut till, change(None, vec![given("guest", Some(1), "Cid")])).unwrap();
    assert_eq!(said(&till.get(id), "guest"), [(0, "Ada".to_owned()), (1, "Cid".to_owned())]);
    assert_eq!(till.get(id).history.last().unwrap().2, OrderStep::AnswersChanged);
    let refused = update(&mut till, change(None, vec![given("guest", Some(1), "")]));
    assert!(matches!(refused, Err(Rejection::BadAnswer { .. })), "{refused:?}");
    update(&mut till, change(Some(SHOP), vec![given("guest", Some(0), "")])).unwrap();
    assert_eq!(said(&till.get(id), "guest"), [(1, "Cid".to_owned())]);

    till.house.now_ms = CURTAIN_MS;
    let late = update(&mut till, change(None, vec![given("guest", Some(1), "Dan")]));
    assert!(matches!(late, Err(Rejection::Violating(_))), "{late:?}");
    update(&mut till, change(Some(SHOP), vec![given("guest", Some(1), "Dan")])).unwrap();
    assert_eq!(said(&till.get(id), "guest"), [(1, "Dan".to_owned())]);
}

#[test]
fn questions_that_nobody_could_answer_are_refused() {
    let mut till = Till::new();
    let choice = |choices: &[&str]| AnswerKind::Choice(choices.iter().map(|c| (*c).into()).collect());
    let once = |id: &str, kind| question(id, kind, true, Per::Order);
    for wrong in [
        vec![once("a", AnswerKind::Text), once("a", AnswerKind::YesNo)],
        vec![once("", AnswerKind::Text)],
        vec![once("a", choice(&["one"]))],
        vec![once("a", choice(&["one", "two", "one"]))],
        vec![once("a", choice(&["one", " two"]))],
        vec![once("a", choice(&["one", ""]))],
        (0..21).map(|n| once(&n.to_string(), AnswerKind::Text)).collect(),
    ] {
        let refused = ask(&mut till, wrong.clone());
        assert!(matches!(refused, Err(Rejection::Violating(_))), "{wrong:?}: {refused:?}");
    }
}
