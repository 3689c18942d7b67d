//! The e-mail with a link to join a queue.

use booking::State;
use booking::ids::ShowtimeId;

use super::sheet::{Card, Links, Sheet};
use super::words::{Words as Common, fill};
use crate::app::App;
use crate::places::House;
use crate::queues::links;
use crate::tickets::words::Words as TicketWords;

/// The subject, the text, the button and the small print.
fn words(language: &str) -> [&'static str; 4] {
    match language {
        "de" => [
            "Ihr Link zur Warteschlange: {event}",
            "Mit diesem Link stellen Sie sich an. Er führt auf jedem Gerät zu derselben Position, geben Sie ihn also nicht weiter.",
            "Anstellen",
            "Wenn Sie diesen Link nicht angefordert haben, können Sie diese E-Mail ignorieren.",
        ],
        "tr" => [
            "Sıra bağlantınız: {event}",
            "Bu bağlantıyla sıraya girebilirsiniz. Her cihazda aynı sıraya götürür; bu yüzden kimseyle paylaşmayın.",
            "Sıraya gir",
            "Bu bağlantıyı siz istemediyseniz bu e-postayı yok sayabilirsiniz.",
        ],
        _ => [
            "Your link to the queue: {event}",
            "Use this link to join the queue. It leads to the same place on any device, so keep it to yourself.",
            "Join the queue",
            "If you didn’t ask for this link, you can ignore this e-mail.",
        ],
    }
}

pub(super) fn sheet(
    app: &App,
    state: &State,
    (id, language): (ShowtimeId, Option<&str>),
    (to, shown): (&str, Links),
) -> Option<Sheet> {
    let house = House::of(state, id)?;
    let (language, dates) = (Common::of(language).language, TicketWords::of(language));
    let [subject, text, button, not_asked] = words(language);
    let details = &house.showtime.details;
    let lines = vec![dates.moment_of(details.starts_at_ms, &details.zone)];
    let link = if shown == Links::Shown { links::link(app, id, to) } else { "…".to_owned() };
    Some(Sheet {
        language,
        from: state.organization(house.showtime.organization)?.name.to_string(),
        subject: fill(subject, &[("event", house.title())]),
        before: vec![text.to_owned()],
        cards: vec![Card { title: house.title().to_owned(), lines, link: None }],
        link: Some((button, link)),
        after: vec![not_asked.to_owned()],
        ..Sheet::default()
    })
}
