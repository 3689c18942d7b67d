//! An organization's own e-mail templates: saving drafts, activating, sending test e-mails and resetting.

use booking::command::{ReportTemplate, SaveTemplate, TryTemplate, UseTemplate};
use booking::ids::{MessageId, OrderId, OrganizationId};
use booking::messages::MessageKind;
use booking::messages::templates::{Language, Occasion, TemplateContent, TemplateId};
use booking::state::invariants;
use booking::{Command, Loader, Rejection, Resource, limits};

use crate::fixture::{Fixture, SHOP};

const ID: TemplateId = TemplateId { organization: SHOP, occasion: Occasion::Tickets, language: Language::German };

fn content(subject: &str) -> TemplateContent {
    TemplateContent { subject: subject.into(), text: "{{ shows }}".into(), html: "".into() }
}

fn save(subject: &str, expected: Option<u64>) -> Command {
    Command::SaveTemplate(Box::new(SaveTemplate { id: ID, expected, content: content(subject) }))
}

fn activate(expected: Option<u64>) -> Command {
    Command::UseTemplate(UseTemplate { id: ID, expected })
}

fn rejection_of(fixture: &mut Fixture, command: Command) -> Rejection {
    fixture.apply(command, None).reply.unwrap_err()
}

#[test]
fn draft_has_no_effect_until_activated_and_reset_restores_the_default() {
    let mut fixture = Fixture::new();
    assert!(matches!(rejection_of(&mut fixture, activate(None)), Rejection::Conflicting(_)));
    fixture.must(save("First", Some(0)));
    assert_eq!(fixture.state.template(ID).unwrap().published, None);
    fixture.must(activate(None));
    fixture.must(save("Second", None));
    let template = fixture.state.template(ID).unwrap();
    assert_eq!((&template.published, &template.draft), (&Some(content("First")), &Some(content("Second"))));

    // The template survives a reload.
    let mut loader = Loader::new();
    fixture.state.records(&mut |key, record| loader.put(key, record).unwrap());
    assert_eq!(loader.finish().unwrap().template(ID), fixture.state.template(ID));
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());

    fixture.must(Command::ResetTemplate(ID));
    assert_eq!(fixture.state.template(ID), None);
    assert!(matches!(rejection_of(&mut fixture, Command::ResetTemplate(ID)), Rejection::Conflicting(_)));
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn concurrent_edits_cause_a_version_conflict() {
    let mut fixture = Fixture::new();
    fixture.must(save("Ada's", Some(0)));
    let version = fixture.state.template(ID).unwrap().version;
    assert_eq!(rejection_of(&mut fixture, save("Ben's", Some(0))), Rejection::VersionConflict { version });
    assert_eq!(rejection_of(&mut fixture, activate(Some(version - 1))), Rejection::VersionConflict { version });
    fixture.must(activate(Some(version)));
}

#[test]
fn only_the_active_template_is_marked_broken_and_only_once() {
    let mut fixture = Fixture::new();
    fixture.must(save("First", None));
    fixture.must(activate(None));
    let used_since = fixture.state.template(ID).unwrap().published_index;
    let report =
        |used_since, why: &str| Command::ReportTemplate(ReportTemplate { id: ID, used_since, reason: why.into() });
    let broken = |fixture: &Fixture| fixture.state.template(ID).unwrap().render_error.clone();
    fixture.must(report(used_since - 1, "of what was in use before"));
    assert_eq!(broken(&fixture), None);
    fixture.must(report(used_since, "line 1"));
    fixture.must(report(used_since, "again"));
    assert_eq!(broken(&fixture).as_deref(), Some("line 1"));
    fixture.must(save("Better", None));
    fixture.must(activate(None));
    assert_eq!(broken(&fixture), None);
}

#[test]
fn test_email_goes_to_its_author_and_rejects_an_unknown_order() {
    let mut fixture = Fixture::new();
    let trial = |order| Command::TryTemplate(TryTemplate { id: ID, order, to: "ada@example.org".into() });
    assert_eq!(rejection_of(&mut fixture, trial(Some(OrderId(1)))), Rejection::NotFound(Resource::Order));
    fixture.must(trial(None));
    let message = fixture.state.messages_from(MessageId(0)).next().unwrap();
    assert_eq!((&*message.to, message.organization), ("ada@example.org", Some(SHOP)));
    assert_eq!((message.kind.clone(), message.kind.order()), (MessageKind::TemplateTest(ID, None), None));
}

#[test]
fn invalid_templates_and_unknown_organizations_are_rejected() {
    let mut fixture = Fixture::new();
    let mut try_save = |id: TemplateId, wording: TemplateContent| {
        rejection_of(
            &mut fixture,
            Command::SaveTemplate(Box::new(SaveTemplate { id, expected: None, content: wording })),
        )
    };
    let unknown_organization = TemplateId { organization: OrganizationId(99), ..ID };
    assert_eq!(try_save(unknown_organization, content("x")), Rejection::NotFound(Resource::Organization));
    let long = |chars: usize| "x".repeat(chars + 1).into();
    for wrong in [
        content(" "),
        TemplateContent { subject: long(limits::NAME_CHARS_MAX), ..content("x") },
        TemplateContent { text: long(limits::TEXT_CHARS_MAX), ..content("x") },
        TemplateContent { html: long(limits::TEMPLATE_HTML_CHARS_MAX), ..content("x") },
    ] {
        assert!(matches!(try_save(ID, wrong), Rejection::Violating(_)));
    }
}
