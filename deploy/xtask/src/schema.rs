//! Tests the API against its OpenAPI document. Schemathesis sends valid and invalid requests to the routes of a running
//! cluster, and fails on any 5xx or undocumented response. A fixed seed and few examples keep the run short.

use std::fmt::Write as _;
use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::lane::Lane;
use crate::test_demo::{self, Demo};
use crate::{outcome, step};

const RUN_TIMEOUT: Duration = Duration::from_mins(10);
const NIGHTLY_TIMEOUT: Duration = Duration::from_mins(30);
/// The number of examples per route and phase.
const EXAMPLES: &str = "20";
const CHECKS: &str = "not_a_server_error,status_code_conformance,content_type_conformance,response_schema_conformance";
/// The routes that are not tested:
///
/// - Transferring leadership, removing nodes and revoking the key in use would stop the test itself.
/// - A backup is not JSON.
/// - Only the payment provider can sign requests to its webhook.
/// - Three OAuth endpoints need credentials that only OAuth clients have. `tests/clients/oidc.py` covers them.
/// - Creating a webhook would make the node call a generated URL.
/// - Apple's web service accepts only the tokens in passes. `tests/clients/wallets.py` covers it.
const EXCLUDED_PATHS: &str = "/cluster/(leader|nodes|backup|init|keys)|/keys/|/v1/webhooks|/wallets/apple/v1/|/payments/webhook|/oauth/(userinfo|introspect|revoke)";
/// The routes that need a signed-in user. They are tested in a second run, with a session cookie.
const SESSION_PATHS: &str = "^/api/v1/(account|sessions)(/|$)";
const SIGN_OUT_PATHS: &str = "/sessions/";
/// Path parameters, with the prefixes of their ids.
const ID_PREFIXES: [(&str, &str); 7] = [
    ("venue", "ven_"),
    ("plan", "pln_"),
    ("event", "evt_"),
    ("showtime", "sht_"),
    ("hold", "hld_"),
    ("order", "ord_"),
    ("ticket", "tkt_"),
];

/// The Schemathesis phases of the regular suite: the document's own examples, then each boundary and each type of value
/// that the document allows or forbids.
const PHASES: &str = "examples,coverage";
/// Adds random requests, which take minutes and rarely find anything new.
const NIGHTLY_PHASES: &str = "examples,coverage,fuzzing";

/// Starts a one-node demo, sells a ticket, tests the routes and stops the demo.
pub(crate) fn check(lane: &Lane<'_>) -> Result<()> {
    run_phases(lane, PHASES, RUN_TIMEOUT)
}

/// Like `check`, but with random requests as well.
pub(crate) fn check_nightly(lane: &Lane<'_>) -> Result<()> {
    run_phases(lane, NIGHTLY_PHASES, NIGHTLY_TIMEOUT)
}

fn run_phases(lane: &Lane<'_>, phases: &str, timeout: Duration) -> Result<()> {
    let Some(tool) = step::tool("schemathesis") else {
        return outcome::report_missing_tool("schemathesis", "the OpenAPI document");
    };
    let folder = step::target().join("schema");
    if folder.exists() {
        std::fs::remove_dir_all(&folder)?;
    }
    std::fs::create_dir_all(&folder)?;
    let demo = Demo::start_copy(&test_demo::template(lane)?, &folder.join("nodes"))?;
    std::fs::write(folder.join("schemathesis.toml"), demo.dictionaries()?)?;
    let key = format!("Authorization: Bearer {}", demo.key);
    let mut by_key = schemathesis_command(&tool, &demo, &folder, &key, phases);
    by_key.args(["--exclude-path-regex", &format!("{EXCLUDED_PATHS}|{SESSION_PATHS}")]);
    lane.check("schema", &mut by_key, timeout);
    let session = format!("Cookie: {}", demo.sign_in()?);
    let mut signed_in = schemathesis_command(&tool, &demo, &folder, &session, phases);
    signed_in.args(["--include-path-regex", SESSION_PATHS, "--exclude-path-regex", SIGN_OUT_PATHS]);
    lane.run("schema, signed in", &mut signed_in, timeout)
}

fn schemathesis_command(tool: &Path, demo: &Demo, folder: &Path, credentials: &str, phases: &str) -> Command {
    let mut command = Command::new(tool);
    command
        .current_dir(folder)
        .args(["--config-file", "schemathesis.toml", "run"])
        .arg(format!("http://127.0.0.1:{}/api/v1/openapi.json", demo.port))
        .args(["--header", credentials])
        .args(["--checks", CHECKS, "--max-examples", EXAMPLES, "--seed", "7", "--generation-database", "none"])
        .args(["--phases", phases, "--request-timeout", "10"])
        .args(["--continue-on-failure", "--no-color"]);
    command
}

impl Demo {
    /// Sends a request and returns the raw response, including its headers.
    fn call(&self, method: &str, path: &str, body: &str) -> Result<String> {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port))?;
        stream.set_read_timeout(Some(Duration::from_secs(10)))?;
        write!(
            stream,
            "{method} /api/v1/{path} HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {}\r\nConnection: close\r\n\
             Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{body}",
            self.key,
            body.len()
        )?;
        let mut response = String::new();
        stream.read_to_string(&mut response)?;
        Ok(response)
    }

    /// Creates an account and returns its session cookie.
    fn sign_in(&self) -> Result<String> {
        self.call("POST", "account/links", "{\"email\": \"ada@example.org\"}")?;
        let messages = self.call("GET", "mails?to=ada@example.org", "")?;
        let links = ids(&messages, "usl_");
        let link = links.first().context("no letter has a link")?;
        let body = format!("{{\"token\": \"{link}\", \"name\": \"Ada\", \"password\": \"correct horse battery\"}}");
        let response = self.call("POST", "account/links/follow", &body)?;
        let set_cookie = response.lines().find_map(|line| line.strip_prefix("set-cookie: "));
        let cookie = set_cookie.and_then(|set_cookie| set_cookie.split(';').next()).context("nobody was signed in")?;
        Ok(cookie.to_owned())
    }

    /// Sells a ticket and leaves a hold open, so that every route has an object to find. Returns a Schemathesis
    /// configuration with the existing ids, so that most requests refer to an object that exists.
    fn dictionaries(&self) -> Result<String> {
        let mut responses = self.call("GET", "events", "")? + &self.call("GET", "venues", "")?;
        let events = ids(&responses, "evt_");
        let event = events.first().context("the demo has no event")?;
        let showtimes = self.call("GET", &format!("events/{event}/showtimes"), "")?;
        let found = ids(&showtimes, "sht_");
        let showtime = found.first().context("the demo has no showtime")?;
        responses += &showtimes;
        let hold = |quantity: u8| {
            let body = format!("{{\"best_available\": {{\"quantity\": {quantity}}}}}");
            self.call("POST", &format!("showtimes/{showtime}/holds"), &body)
        };
        responses += &hold(1)?;
        let sold = ids(&hold(2)?, "hld_");
        let sold = sold.first().context("the demo sells nothing")?;
        let order = format!(
            "{{\"holds\": [\"{sold}\"], \"buyer\": {{\"name\": \"A\", \"email\": \"a@example.org\"}}, \
             \"payment\": {{\"method\": \"box_office\", \"kind\": \"cash\"}}}}"
        );
        responses += &self.call("POST", "orders", &order)?;
        // Pin two parameters to avoid waiting: an index just ahead of the log gets its documented 503 only after 2 s,
        // and the change feed would wait for 30 s. Also fail if the run loses its credentials, because it would then
        // pass without testing anything. A wallet pass's link is its own credential, so generated links all get 401.
        let mut settings = "[warnings]\nfail-on = [\"missing_auth\"]\n\n\
            [[operations]]\ninclude-path = \"/api/v1/wallets/apple/downloads/{serial}\"\nwarnings = false\n\n\
            [parameters]\n\"header.X-Min-Log-Index\" = 1\n\"query.wait\" = 0\n\n"
            .to_owned();
        for (parameter, prefix) in ID_PREFIXES {
            let mut values = ids(&responses, prefix);
            values.truncate(3);
            if values.is_empty() {
                bail!("the demo has nothing whose id begins with {prefix}");
            }
            writeln!(settings, "[dictionaries.{parameter}]\nvalues = {values:?}\n[parameters.\"path.{parameter}\"]")?;
            writeln!(settings, "dictionary = \"{parameter}\"\nprobability = 0.8\n")?;
        }
        Ok(settings)
    }
}

/// The distinct words in `text` that begin with `prefix`.
fn ids(text: &str, prefix: &str) -> Vec<String> {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !"_-".contains(c));
    let mut found: Vec<String> = Vec::new();
    for word in words.filter(|word| word.starts_with(prefix)) {
        if !found.iter().any(|known| known == word) {
            found.push(word.to_owned());
        }
    }
    found
}
