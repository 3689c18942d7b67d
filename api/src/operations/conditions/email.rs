//! Writes the e-mail that tells an operator of conditions that have begun or ended. It is in English, like the log and
//! the command line that it refers to.

use composer::Email;
use documents::escape::markup;

use super::ledger::Entry;
use crate::json::time::Time;

/// Such as `2026-12-24 18:00 UTC`.
fn minute(at_ms: u64) -> String {
    format!("{} UTC", Time(at_ms).to_string().replace('T', " ").get(..16).unwrap_or_default())
}

fn headline(entry: &Entry) -> String {
    let level = match entry.ended_at_ms {
        Some(_) => "Resolved",
        None if entry.condition.kind.describe().is_urgent => "Urgent",
        None => "Warning",
    };
    format!("{level}: {}", entry.condition.headline())
}

fn paragraph(entry: &Entry) -> String {
    let (condition, headline) = (&entry.condition, headline(entry));
    let (since, detail) = (minute(condition.since_ms), &condition.detail);
    if let Some(ended_at_ms) = entry.ended_at_ms {
        // The clock may have been set back in between.
        let start = if condition.since_ms <= ended_at_ms { format!("from {since} ") } else { String::new() };
        return format!("{headline}\nThis lasted {start}until {}.\nWhat was seen: {detail}\n\n", minute(ended_at_ms));
    }
    let (consequence, remedy) = (condition.kind.describe().consequence, &condition.remedy);
    format!("{headline}\nSince {since}: {detail}\nWhat it means: {consequence}\nWhat to do: {remedy}\n\n")
}

/// One e-mail for all of `news`. `site` is the cluster's public URL.
pub(crate) fn compose(site: &str, news: &[Entry]) -> Email {
    let mut news: Vec<&Entry> = news.iter().collect();
    news.sort_by_key(|entry| entry.ended_at_ms.is_some());
    let first = news.first().map(|entry| headline(entry)).unwrap_or_default();
    let others = |has_ended| news.iter().skip(1).filter(|entry| entry.ended_at_ms.is_some() == has_ended).count();
    let more = match (others(false), others(true)) {
        (0, 0) => String::new(),
        (open, 0) => format!(" (and {open} more)"),
        (0, ended) => format!(" ({ended} more resolved)"),
        (open, ended) => format!(" (and {open} more; {ended} resolved)"),
    };
    let mut text: String = news.iter().map(|entry| paragraph(entry)).collect();
    if news.iter().any(|entry| entry.ended_at_ms.is_none()) {
        text.push_str("You will get one more e-mail when this is over.\n");
    }
    let text = format!("{text}System health: {}/admin/health\n", site.trim_end_matches('/'));
    plain("Usher", format!("{first}{more}"), text)
}

/// An e-mail to an operator, without branding or attachments.
pub(crate) fn plain(from: &str, subject: String, text: String) -> Email {
    Email {
        from: from.to_owned(),
        subject,
        html: format!("<p>{}</p>", markup(&text).replace('\n', "<br>\n")),
        text,
        ..Email::default()
    }
}
