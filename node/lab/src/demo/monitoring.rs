//! Writes the files that Prometheus and Grafana need to monitor a demo: the alert rules and the dashboard from
//! `deploy/monitoring/`, and configurations that point at the demo's nodes. The demo starts neither program.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Context;
use client::Address;
use serde::Serialize;
use serde_json::json;

use crate::local::shell_word;

const ALERTS: &str = include_str!("../../../../deploy/monitoring/alerts.yml");
const DASHBOARD: &str = include_str!("../../../../deploy/monitoring/dashboard.json");

/// The folder with the monitoring files, and the address at which Grafana expects Prometheus.
#[derive(Debug, Serialize)]
pub(super) struct Monitoring {
    pub(super) folder: PathBuf,
    prometheus: String,
}

impl Monitoring {
    /// Writes the files below the demo's folder. The generated ones are written as JSON, which is valid YAML and quotes
    /// any path correctly.
    pub(super) fn write(demo: &Path, nodes: &[Address], port: u16) -> anyhow::Result<Self> {
        let (folder, prometheus) = (demo.join("monitoring"), format!("127.0.0.1:{port}"));
        let targets: Vec<String> = nodes.iter().map(|node| format!("{}:{}", node.host, node.port)).collect();
        let scraping = json!({
            "global": {"scrape_interval": "2s", "evaluation_interval": "2s"},
            "rule_files": ["alerts.yml"],
            "scrape_configs": [{"job_name": "usher", "static_configs": [{"targets": targets}]}],
        });
        let source = json!({"apiVersion": 1, "datasources": [{
            "name": "Usher demo", "type": "prometheus", "access": "proxy", "url": format!("http://{prometheus}"),
            "jsonData": {"timeInterval": "2s"},
        }]});
        let dashboards = json!({"apiVersion": 1, "providers": [{
            "name": "Usher", "type": "file", "options": {"path": folder.join("dashboards").to_string_lossy()},
        }]});
        for (name, text) in [
            ("prometheus.yml", format!("{scraping:#}\n")),
            ("alerts.yml", ALERTS.to_owned()),
            ("dashboards/usher.json", DASHBOARD.to_owned()),
            ("grafana/datasources/usher.yml", format!("{source:#}\n")),
            ("grafana/dashboards/usher.yml", format!("{dashboards:#}\n")),
        ] {
            let file = folder.join(name);
            let written = fs::create_dir_all(file.parent().unwrap_or(&folder)).and_then(|()| fs::write(&file, text));
            written.with_context(|| file.display().to_string())?;
        }
        Ok(Self { folder, prometheus })
    }

    /// The command that starts Prometheus. It gives the configuration and data paths explicitly, because Debian's build
    /// has other defaults.
    pub(super) fn command(&self) -> String {
        let paths = "--config.file=prometheus.yml --storage.tsdb.path=data";
        format!("(cd {} && prometheus {paths} --web.listen-address={})", shell_word(&self.folder), self.prometheus)
    }
}
