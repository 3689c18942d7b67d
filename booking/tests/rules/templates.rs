//! An organization's own words for e-mails: written, used, tried, given up.

use booking::command::{ReportTemplate, SaveTemplate, TryTemplate, UseTemplate};
use booking::ids::{MailId, OrderId, OrganizationId};
use booking::letters::Letter;
use booking::letters::templates::{Language, Occasion, TemplateId, Wording};
use booking::{Command, Loader, Rejection, Thing, invariants, limits};

use super::house::{House, SHOP};

const ID: TemplateId = TemplateId { organization: SHOP, occasion: Occasion::Tickets, language: Language::German };

fn wording(subject: &str) -> Wording {
    Wording { subject: subject.into(), text: "{{ shows }}".into(), html: "".into() }
}

fn save(subject: &str, expected: Option<u64>) -> Command {
    Command::SaveTemplate(Box::new(SaveTemplate { id: ID, expected, wording: wording(subject) }))
}

fn use_it(expected: Option<u64>) -> Command {
    Command::UseTemplate(UseTemplate { id: ID, expected })
}

fn refused(house: &mut House, command: Command) -> Rejection {
    house.apply(command, None).reply.unwrap_err()
}

#[test]
fn a_draft_changes_nothing_until_it_is_used_and_the_original_is_one_step_away() {
    let mut house = House::new();
    assert!(matches!(refused(&mut house, use_it(None)), Rejection::Conflicting(_)));
    house.must(save("First", Some(0)));
    assert_eq!(house.state.template(ID).unwrap().used, None);
    house.must(use_it(None));
    house.must(save("Second", None));
    let template = house.state.template(ID).unwrap();
    assert_eq!((&template.used, &template.draft), (&Some(wording("First")), &Some(wording("Second"))));

    // What is stored comes back.
    let mut loader = Loader::new();
    house.state.records(&mut |key, record| loader.put(key, record).unwrap());
    assert_eq!(loader.finish().unwrap().template(ID), house.state.template(ID));
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());

    house.must(Command::ResetTemplate(ID));
    assert_eq!(house.state.template(ID), None);
    assert!(matches!(refused(&mut house, Command::ResetTemplate(ID)), Rejection::Conflicting(_)));
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}

#[test]
fn two_who_write_at_a_time_do_not_undo_one_another() {
    let mut house = House::new();
    house.must(save("Ada's", Some(0)));
    let version = house.state.template(ID).unwrap().version;
    assert_eq!(refused(&mut house, save("Ben's", Some(0))), Rejection::VersionConflict { version });
    assert_eq!(refused(&mut house, use_it(Some(version - 1))), Rejection::VersionConflict { version });
    house.must(use_it(Some(version)));
}

#[test]
fn only_what_is_in_use_can_be_found_broken_and_only_once() {
    let mut house = House::new();
    house.must(save("First", None));
    house.must(use_it(None));
    let used_since = house.state.template(ID).unwrap().used_since;
    let report =
        |used_since, why: &str| Command::ReportTemplate(ReportTemplate { id: ID, used_since, why: why.into() });
    let broken = |house: &House| house.state.template(ID).unwrap().broken.clone();
    house.must(report(used_since - 1, "of what was in use before"));
    assert_eq!(broken(&house), None);
    house.must(report(used_since, "line 1"));
    house.must(report(used_since, "again"));
    assert_eq!(broken(&house).as_deref(), Some("line 1"));
    house.must(save("Better", None));
    house.must(use_it(None));
    assert_eq!(broken(&house), None);
}

#[test]
fn a_trial_goes_to_whoever_writes_it_with_nobody_elses_orders() {
    let mut house = House::new();
    let trial = |order| Command::TryTemplate(TryTemplate { id: ID, order, to: "ada@example.org".into() });
    assert_eq!(refused(&mut house, trial(Some(OrderId(1)))), Rejection::NotFound(Thing::Order));
    house.must(trial(None));
    let mail = house.state.mails(MailId(0)).next().unwrap();
    assert_eq!((&*mail.to, mail.organization), ("ada@example.org", Some(SHOP)));
    assert_eq!((mail.letter.clone(), mail.letter.order()), (Letter::Trial(ID, None), None));
}

#[test]
fn what_is_too_long_or_nobodys_is_refused() {
    let mut house = House::new();
    let mut refuses = |id: TemplateId, wording: Wording| {
        refused(&mut house, Command::SaveTemplate(Box::new(SaveTemplate { id, expected: None, wording })))
    };
    let nobodys = TemplateId { organization: OrganizationId(99), ..ID };
    assert_eq!(refuses(nobodys, wording("x")), Rejection::NotFound(Thing::Organization));
    let long = |chars: usize| "x".repeat(chars + 1).into();
    for wrong in [
        wording(" "),
        Wording { subject: long(limits::NAME_CHARS_MAX), ..wording("x") },
        Wording { text: long(limits::TEXT_CHARS_MAX), ..wording("x") },
        Wording { html: long(limits::TEMPLATE_HTML_CHARS_MAX), ..wording("x") },
    ] {
        assert!(matches!(refuses(ID, wrong), Rejection::Violating(_)));
    }
}
