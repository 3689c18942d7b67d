//! Writes the e-mail that tells an operator of conditions that have begun or ended. It is in English, like the log and
//! the command line that it refers to.

use composer::Email;

use super::record::Alert;

/// Such as `2026-12-24 18:00 UTC`.
fn minute(at_ms: u64) -> String {
    format!("{} UTC", client::timestamp(at_ms).replace('T', " ").get(..16).unwrap_or_default())
}

fn headline(alert: &Alert) -> String {
    let level = match alert.ended_at_ms {
        Some(_) => "Resolved",
        None if alert.condition.kind.describe().is_urgent => "Urgent",
        None => "Warning",
    };
    format!("{level}: {}", alert.condition.headline())
}

fn paragraph(alert: &Alert) -> String {
    let (condition, headline) = (&alert.condition, headline(alert));
    let (since, detail) = (minute(condition.since_ms), &condition.detail);
    if let Some(ended_at_ms) = alert.ended_at_ms {
        // The clock may have been set back in between.
        let start = if condition.since_ms <= ended_at_ms { format!("from {since} ") } else { String::new() };
        return format!("{headline}\nThis lasted {start}until {}.\nWhat was seen: {detail}\n\n", minute(ended_at_ms));
    }
    let (consequence, remedy) = (condition.kind.describe().consequence, &condition.remedy);
    format!("{headline}\nSince {since}: {detail}\nWhat it means: {consequence}\nWhat to do: {remedy}\n\n")
}

/// One e-mail for all of `news`. `site` is the cluster's public URL.
pub(super) fn compose(site: &str, news: &[Alert]) -> Email {
    let mut news: Vec<&Alert> = news.iter().collect();
    news.sort_by_key(|alert| alert.ended_at_ms.is_some());
    let first = news.first().map_or_default(|alert| headline(alert));
    let others = |has_ended| news.iter().skip(1).filter(|alert| alert.ended_at_ms.is_some() == has_ended).count();
    let more = match (others(false), others(true)) {
        (0, 0) => String::new(),
        (open, 0) => format!(" (and {open} more)"),
        (0, ended) => format!(" ({ended} more resolved)"),
        (open, ended) => format!(" (and {open} more; {ended} resolved)"),
    };
    let mut text: String = news.iter().map(|alert| paragraph(alert)).collect();
    if news.iter().any(|alert| alert.ended_at_ms.is_none()) {
        text.push_str("You will get one more e-mail when this is over.\n");
    }
    let text = format!("{text}System health: {}/admin/health\n", site.trim_end_matches('/'));
    Email::plain("Usher", format!("{first}{more}"), text)
}
