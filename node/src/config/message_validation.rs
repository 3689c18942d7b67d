//! Checks the values of `[mail]`, `[alerts]`, `[sms]`, `[push]` and `[wallets]`.

use super::validation::Validator;
use super::{Config, Security};

pub(super) fn check_mail(config: &Config, c: &mut Validator) {
    let mail = &config.mail;
    if mail.server.is_empty() {
        return;
    }
    let is_loopback =
        mail.server == "localhost" || mail.server.parse::<std::net::IpAddr>().is_ok_and(|ip| ip.is_loopback());
    let is_unencrypted = mail.security == Security::None;
    c.require(
        is_loopback || !is_unencrypted,
        "mail.security",
        "\"none\"",
        "is allowed only for a mail server on this machine (localhost)",
    );
    c.require(mail.port > 0, "mail.port", mail.port, "must be a port");
    let address = |text: &str| text.parse::<lettre::message::Mailbox>().is_ok();
    let rule = "must be an address such as \"Box office <tickets@example.org>\"";
    c.require(address(&mail.sender), "mail.sender", format!("{:?}", mail.sender), rule);
    let reply_to = &mail.reply_to;
    c.require(reply_to.is_empty() || address(reply_to), "mail.reply_to", format!("{reply_to:?}"), rule);
    check_mail_sign_in(&config.mail, c);
    for (key, rate) in [
        ("mail.letters_per_second", mail.letters_per_second),
        ("mail.letters_per_second_to_one_provider", mail.letters_per_second_to_one_provider),
        ("mail.letters_per_second_of_one_organization", mail.letters_per_second_of_one_organization),
    ] {
        c.require(rate <= 1_000, key, rate, "0 to 1000");
    }
    // A new leader counts the e-mails in the outbox, which keeps 100,000 messages, half of which may be waiting.
    for (key, limit) in [
        ("mail.letters_per_minute", mail.letters_per_minute),
        ("mail.letters_per_hour", mail.letters_per_hour),
        ("mail.letters_per_day", mail.letters_per_day),
    ] {
        c.require(limit <= 50_000, key, limit, "0 to 50000");
    }
    c.require((1..=64).contains(&mail.connections), "mail.connections", mail.connections, "1 to 64");
}

fn check_mail_sign_in(mail: &super::Mail, c: &mut Validator) {
    let (url, user) = (&mail.oauth_token_url, format!("{:?}", mail.user));
    let has_password = !mail.password_file.as_os_str().is_empty();
    let oauth = [!url.is_empty(), !mail.oauth_client_id.is_empty(), !mail.oauth_secret_file.as_os_str().is_empty()];
    if !oauth.contains(&true) {
        return c.require(
            has_password != mail.user.is_empty(),
            "mail.user",
            user,
            "set both user and password_file, or neither",
        );
    }
    let together = "set oauth_token_url, oauth_client_id and oauth_secret_file, or none of them";
    c.require(!oauth.contains(&false), "mail.oauth_token_url", format!("{url:?}"), together);
    c.require(url.is_empty() || is_safe_url(url), "mail.oauth_token_url", url, SAFE_URL_RULE);
    c.require(!mail.user.is_empty(), "mail.user", user, "must be the address of the mailbox that sends");
    c.require(!has_password, "mail.password_file", mail.password_file.display(), "is not used with OAuth: remove it");
}

pub(super) fn check_alerts(config: &Config, c: &mut Validator) {
    let alerts = &config.alerts;
    c.require((1..=3_600).contains(&alerts.delay_s), "alerts.delay_s", alerts.delay_s, "1 to 3600");
    for to in &alerts.to {
        c.require(to.parse::<lettre::Address>().is_ok(), "alerts.to", format!("{to:?}"), "must be an e-mail address");
    }
}

pub(crate) const SAFE_URL_RULE: &str = "must be https://, or http:// to this machine (localhost)";

pub(crate) fn is_safe_url(url: &str) -> bool {
    client::Address::parse_with_path(url)
        .is_ok_and(|(to, _)| to.tls || ["localhost", "127.0.0.1", "::1"].contains(&to.host.as_str()))
}

pub(super) fn check_wallets(config: &Config, c: &mut Validator) {
    let wallets = &config.wallets;
    let is_apple = wallets.apple_push_url.parse::<client::Address>().is_ok_and(|address| address.tls);
    c.require(
        is_apple,
        "wallets.apple_push_url",
        &wallets.apple_push_url,
        "must be https:// and a host, without a path",
    );
    for (key, url) in [
        ("wallets.google_api_url", &wallets.google_api_url),
        ("wallets.google_token_url", &wallets.google_token_url),
        ("wallets.google_save_url", &wallets.google_save_url),
    ] {
        c.require(is_safe_url(url), key, url, SAFE_URL_RULE);
    }
}

pub(super) fn check_sms(config: &Config, c: &mut Validator) {
    let sms = &config.sms;
    if sms.url.is_empty() {
        return;
    }
    let rest = sms.url.split_once("://").map_or("", |(_, rest)| rest);
    let host = rest.split(['/', '?', ':']).next().unwrap_or_default();
    let is_loopback = host == "localhost" || host.parse::<std::net::IpAddr>().is_ok_and(|ip| ip.is_loopback());
    let is_url = sms.url.starts_with("https://") || is_loopback && sms.url.starts_with("http://");
    let plain = !host.is_empty() && sms.url.bytes().all(|b| b.is_ascii_graphic()) && !sms.url.contains(['@', '#']);
    c.require(is_url && plain, "sms.url", &sms.url, "must be https://, or http:// to this machine (localhost)");
    let is_method = ["POST", "PUT", "GET"].contains(&&*sms.method);
    c.require(is_method, "sms.method", format!("{:?}", sms.method), "must be POST, PUT or GET");
    for header in &sms.headers {
        let (name, value) = header.split_once(": ").unwrap_or_default();
        let is_name = !name.is_empty() && name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
        let is_valid = is_name && !value.is_empty() && value.bytes().all(|b| b.is_ascii_graphic() || b == b' ');
        c.require(is_valid, "sms.headers", format!("{header:?}"), "must be a name, a colon, a space and a value");
    }
    let uses_secret = sms.headers.iter().any(|header| header.contains("{secret}"));
    let file = &sms.secret_file;
    let together = "use both secret_file and {secret} in a header, or neither";
    c.require(uses_secret != file.as_os_str().is_empty(), "sms.secret_file", file.display(), together);
    let uses_placeholder = |placeholder: &str| sms.body.contains(placeholder) || sms.url.contains(placeholder);
    c.require(
        (uses_placeholder("{number}") || uses_placeholder("{digits}")) && uses_placeholder("{text}"),
        "sms.body",
        format!("{:?}", sms.body),
        "must contain {text}, and {number} or {digits}",
    );
    let rate = sms.messages_per_second;
    c.require((1..=1_000).contains(&rate), "sms.messages_per_second", rate, "1 to 1000");
    c.require(
        sms.stopped.iter().all(|text| !text.trim().is_empty()),
        "sms.stopped",
        "\"\"",
        "would match every response",
    );
    let lists = [("sms.countries", &sms.countries), ("sms.without_links_to", &sms.without_links_to)];
    for (key, prefix) in lists.into_iter().flat_map(|(key, list)| list.iter().map(move |prefix| (key, prefix))) {
        let is_prefix = prefix.strip_prefix('+').is_some_and(|digits| digits.bytes().all(|b| b.is_ascii_digit()));
        c.require(is_prefix, key, format!("{prefix:?}"), "must be a country code such as \"+90\", or \"+\"");
    }
}

pub(super) fn check_push(config: &Config, c: &mut Validator) {
    let push = &config.push;
    let is_contact = push.contact.strip_prefix("mailto:").is_some_and(|address| address.contains('@'))
        || push.contact.strip_prefix("https://").is_some_and(|rest| !rest.is_empty());
    let rule = "must be mailto: with an address, or https:// with a page";
    c.require(push.contact.is_empty() || is_contact, "push.contact", format!("{:?}", push.contact), rule);
    for service in &push.services {
        let (host, port) = service.split_once(':').unwrap_or((service.as_str(), "443"));
        let name = host.strip_prefix("*.").unwrap_or(host);
        let is_host = !name.is_empty() && name.bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'.'));
        let rule = "must be a host such as push.example or *.push.example, optionally with a port";
        c.require(is_host && port.parse::<u16>().is_ok(), "push.services", format!("{service:?}"), rule);
    }
}

#[cfg(test)]
mod tests {
    use super::super::validation::check;
    use super::*;

    fn errors_after(change: fn(&mut Config)) -> String {
        let mut config = Config::default();
        let mail = &mut config.mail;
        (mail.server, mail.sender, mail.user) = ("smtp.example".into(), "a@example.org".into(), "a@example.org".into());
        (mail.oauth_token_url, mail.oauth_client_id) = ("https://login.example/token".into(), "id".into());
        mail.oauth_secret_file = "secret".into();
        change(&mut config);
        check(&config).err().map_or_default(|errors| errors.to_string())
    }

    #[test]
    fn incomplete_or_unsafe_oauth_settings_and_impossible_limits_are_refused() {
        assert_eq!(errors_after(|_| ()), "");
        for (errors, expected) in [
            (errors_after(|c| c.mail.oauth_client_id.clear()), "or none of them"),
            (errors_after(|c| c.mail.oauth_token_url = "http://login.example/token".into()), "must be https://"),
            (errors_after(|c| c.mail.user.clear()), "mail.user"),
            (errors_after(|c| c.mail.password_file = "password".into()), "is not used with OAuth"),
            (errors_after(|c| c.mail.connections = 0), "mail.connections"),
            (errors_after(|c| c.mail.letters_per_day = 50_001), "mail.letters_per_day"),
        ] {
            assert!(errors.contains(expected), "{expected}: {errors}");
        }
    }
}
