## Privacy

private-text = (privado o borrado)
member-number = Miembro { $seat }
page-members-only = Solo para miembros
page-former-partner = Tu grupo ha salido
problem-private-text = No se ha enviado nada, porque se habría publicado un texto que el grupo mantiene privado.
problem-members-only = Solo los miembros de este grupo pueden ver esta página. Inicia sesión para continuar.
former-partner = { $group } ha salido de { $venture }, así que ya no puedes abrir sus páginas privadas. Las votaciones de tu grupo siguen entre sus propuestas.
former-partner-refund = Ver lo que aún se le debe a tu grupo
problem-account-frozen = No puedes hacer esto hasta que la recuperación de tu cuenta se complete o se cancele.
problem-secretary-only = Solo puede hacer esto quien lleva la lista de miembros, que suele ser la secretaría.
problem-voting-members-only = Solo los miembros con voto pueden hacer esto.
problem-own-members-only = Solo los miembros de este grupo pueden hacer esto, y no los de sus socios.
page-privacy = Privacidad
created-for-others = Los grupos se han creado. Solo sus miembros pueden verlos, así que pídeles que inicien sesión y acepten la colaboración.
field-privacy = ¿Quién puede ver el grupo?
privacy-members = Solo los miembros
privacy-names = Cualquiera, sin nombres
privacy-public = Cualquiera, con nombres
privacy-about-members = Solo los miembros pueden leer las páginas del grupo. Los nombres, las propuestas y los motivos se quedan en este sitio.
privacy-about-partners = Los miembros de sus grupos socios cuentan aquí como miembros. Cada grupo ve el nombre, el resultado y los totales de los demás, pero no su debate interno ni su lista de miembros.
privacy-about-names = Cualquiera puede leer las propuestas, de forma permanente. Solo los miembros ven los nombres; los demás ven números de miembro.
privacy-about-public = Cualquiera puede leer las propuestas y los nombres de los miembros, de forma permanente.
privacy-on-chain = Público de forma permanente
privacy-on-chain-lead = Las decisiones se guardan en un registro público, para que nadie pueda cambiarlas después. Cualquiera puede leer en él lo siguiente:
privacy-record = Guardado de forma permanente
privacy-record-lead = Las decisiones se guardan en un registro permanente, para que nadie pueda cambiarlas después. Solo quien gestiona el sitio y quienes pueden leer las páginas del grupo pueden leer en él lo siguiente:
privacy-record-others = Lo que el grupo envía a otro grupo, como su voto o un pago, también puede leerse allí. Un grupo al que invita ve su nombre y sus reglas. Los antiguos miembros conservan lo que hayan descargado.
download-chain = Descargar el registro permanente para comprobarlo
privacy-chain-names = Los nombres de los miembros
privacy-chain-texts = Los títulos y las descripciones de las propuestas, y los motivos de los votos
privacy-chain-group = El nombre del grupo, sus reglas, sus cargos con sus funciones, y las huellas de sus documentos y los nombres marcados como públicos
privacy-chain-votes = Cada número de miembro con sus claves, fechas y cargos, y cómo votó. Una clave que se usa en dos grupos muestra que ambos miembros son la misma persona
privacy-chain-money = El importe y el momento de cada pago y de cada ingreso
privacy-chain-others = Lo que el grupo proponga en un grupo conjunto público, los nombres y las reglas de sus comités, sus decisiones sobre recursos compartidos y todo lo que un programa envíe sin iniciar sesión en este sitio
privacy-on-site = Guardado en este sitio
privacy-on-site-about = Los debates, los recibos y los nombres de los beneficiarios son para los miembros. Tu dirección de correo es para quien te invitó y para quien lleva la lista de miembros, es decir, la secretaría o quien se encarga de las admisiones. Si no hay ninguna, lo lleva el último miembro que invitó a gente o, a falta de este, todo miembro con voto. Todo miembro con voto ve la dirección de una solicitud de ingreso. Los datos bancarios son para la tesorería. Los miembros de sus grupos miembros, y de los grupos que supervisa o que lo supervisan, también pueden leer las páginas, los recibos y los nombres de los beneficiarios. Cualquiera que tenga su enlace puede ver el logotipo.
privacy-host = Quien gestiona este sitio puede leerlo todo. Después de borrarse, permanece unas dos semanas en las copias de seguridad del servidor, salvo que se conserven más tiempo. También permanece en las copias cifradas que esa persona recibe por correo o descarga cada semana, hasta que las elimine. Si el sitio se restaura desde una copia anterior, los datos borrados reaparecen, y todas las páginas te piden que los borres de nuevo.
download-register = Descargar la lista de miembros
problem-may-not-propose = Las reglas de este grupo no te permiten hacer propuestas. Pide a un miembro con voto que lo proponga.
problem-signer-only = Solo el miembro que preparó esto puede abrirlo. Inicia sesión como ese miembro.
problem-unsigned-quota = Has preparado demasiado sin firmarlo. Firma lo que necesites y elimina los borradores que no necesites. Después elige «Descartar datos sin firmar» en «Tus datos», en la página de tu cuenta.
public-field = Público: cualquiera puede leerlo, incluso fuera del grupo.
public-document-name = Público, salvo que elijas un tipo arriba: cualquiera puede leer el nombre de un documento, incluso fuera del grupo.
public-concern = Público, salvo que el grupo al que se refiere también sea solo para miembros.
download-private-texts = Descargar los textos privados, para verificarlos
table-register = Lista de miembros
page-my-data = Tus datos
my-data-lead = Descarga o borra lo que este sitio guarda sobre ti. También puedes hacerlo después de dejar un grupo.
download-my-data = Descargar tus datos
discard-unsigned-what = Has preparado aquí textos o recibos sin firmarlos. Los demás miembros no pueden leerlos. Al descartarlos se borran todos.
unsent-order-loses-texts = Esto también borra los textos y el recibo de cualquier propuesta o pago que hayas firmado pero aún no hayas enviado a este sitio.
submit-discard-unsigned = Descartar datos sin firmar
unsigned-discarded = Tus datos sin firmar se han descartado.
erase-open = Borrar tus datos de este grupo
erase-what = Esto borra tu nombre actual y los anteriores, tu correo, tus datos bancarios, tus comentarios, borradores, archivos, preguntas y respuestas a encuestas, los motivos de tus votos, tus objeciones y los textos de tus candidaturas. Dejarás de recibir correos de este grupo. No se puede deshacer. Los demás solo verán tu número de miembro. Si el grupo aún te debe un pago, espera a recibirlo, porque la tesorería necesita tus datos bancarios.
erase-in-joint-groups = También borra lo que escribiste en los debates de grupos conjuntos como miembro de este grupo. Las encuestas que creaste se eliminan con sus respuestas.
erase-in-commons = Borra además tu perfil de recursos compartidos. Tus ofertas, reservas y disputas se conservan.
erase-stays-heading = Se conserva lo siguiente:
erase-stays-decisions = Tus votos y propuestas, los totales de las encuestas cerradas, las encuestas sobre candidaturas y el logotipo que hayas añadido
erase-stays-books = Las cuentas del grupo, con los recibos y el último extracto bancario, que pueden incluir tu nombre
erase-stays-minutes = Las reuniones y sus actas, y lo que otros escribieron sobre ti
erase-stays-mail = Tu dirección de correo, si también recibes correos de otro grupo
erase-stays-membership = Tu condición de miembro, si lo eres, y la lista de dispositivos en los que has iniciado sesión
erase-stays-backups = Las copias de seguridad y las copias cifradas semanales de quien gestiona el sitio, y los archivos del grupo ya descargados, hasta que se eliminen
erase-stays-unattributed = Los textos que este sitio no puede atribuirte: algunas objeciones antiguas a nominaciones y, durante una hora, un formulario que enviaste sin iniciar sesión en otro navegador
erase-before-import = Este sitio no ha importado el registro del grupo. Borra tus datos en el sitio del grupo, y aquí después de cualquier importación.
erase-name-is-public = Este grupo puso tu nombre en el registro público, de donde no se puede borrar.
submit-erase-data = Borrar definitivamente
data-erased = Tus datos se han borrado.

## Inviting

do-invite = Permitir que el miembro { $seat } invite a personas, { $count } como máximo
do-cancel-invitations = Cancelar las invitaciones sin usar del lote { $batch }
propose-cancel-invitations = Cancelar las invitaciones sin usar
field-batch = Invitaciones
batch-label = Lote { $batch }: { $count } de { $inviter }
count-people = { $count ->
        [one] { $count } persona
       *[other] { $count } personas
    }
invite-title = { $count ->
        [one] Invitar a { $count } nuevo miembro
       *[other] Invitar a { $count } nuevos miembros
    }
invite-title-listed = { $count ->
        [one] Invitar a { $count } miembro al sitio
       *[other] Invitar a { $count } miembros al sitio
    }
invite-title-mixed = Invitar a { $count } miembros, entre nuevos y actuales
invite-title-people = { $count ->
        [one] Invitar a { $count } persona
       *[other] Invitar a { $count } personas
    }
invite-summary = { $count ->
        [one] { $inviter } invita a { $count } persona, que se une sin otra votación
       *[other] { $inviter } invita a { $count } personas, que se unen sin otra votación
    }
remove-summary = Dar de baja a { $name }
appoint-summary = Dar a { $name } el cargo { $role }
field-invitees = Personas a invitar
hint-invitees = Una persona por línea: su nombre y su correo. Puedes pegar celdas directamente desde una hoja de cálculo.
or-upload-list = O sube una hoja de cálculo o un archivo de contactos
submit-invite = Revisar la lista
invite-by-vote = El grupo vota una sola vez sobre toda la lista. Después envías un enlace a cada persona.
invite-by-office = El cargo «{ $office }» puede admitir hasta a { $people }, y los miembros tienen una semana para recurrir. Una lista más larga la votan los miembros. Después envías un enlace a cada persona.
invite-as-officer = Como responsable de admisiones, apruebas tú la lista. Después envías un enlace a cada persona.
act-invite = Aprobar invitaciones
admit-one-by-one = Admitir a personas de una en una
fault-no-list = Pega una lista o elige un archivo.
fault-all-invited = Todas las personas de la lista ya son miembros o ya han sido invitadas.
review-title = Revisa la lista
review-continue = Continuar
review-new = Personas nuevas
review-known = Ya son miembros o están invitadas
review-count-repeated = Parecen repetidas
review-count-lapsed = Parecen de baja
review-absent = Miembros que no están en esta lista
field-invite-anyway = ¿Invitar igualmente a estas personas?
hint-invite-anyway = Se omitirán si no las marcas. Quien se une dos veces tiene dos votos.
review-member = Ya es miembro.
review-invited = Ya tiene invitación.
review-lapsed = La lista dice { $cell }, así que parece que ya no es miembro.
review-lapsed-member = La lista dice { $cell }, pero esta persona sigue siendo miembro.
review-name-of-member = Puede ser { $name }, que ya es miembro.
review-name-of-invited = Puede ser { $name }, que ya tiene invitación.
review-name-of-row = Puede ser { $name }, de la fila { $row }.
review-address-of-row = Tiene el mismo correo que { $name }, de la fila { $row }.
review-address-of = Tiene el mismo correo que { $name }, que ya es miembro o tiene invitación.
review-address-known = Tiene el mismo correo que alguien que ya es miembro o tiene invitación.
fault-invitee-email = Escribe una dirección de correo completa, como ana@example.org.
fault-invitee-weight = Un miembro invitado tiene un voto. El grupo puede cambiarlo cuando se haya unido.
fault-invitee-twice = Esta persona aparece dos veces en la lista.
fault-invitee-wallet = Algunas filas tienen una cartera. Quita esa columna, o usa «Añadir un miembro» para ellas.
fault-encoding = No se pueden leer los caracteres de la línea { $line }, porque el archivo no está en UTF-8. Guárdalo como «CSV UTF-8» y vuelve a subirlo, o sube el libro (.xlsx u .ods).
fault-founder-needed = Escribe tu nombre. Tienes que ser miembro para invitar a personas o leer un grupo privado.
wizard-invited = Personas invitadas
wizard-waits = Las propuestas pueden empezar cuando se haya unido la mayoría, o tras { $time }.
waiting-for-founders = Se han unido { $joined } de { $count } miembros fundadores. Las propuestas pueden empezar cuando lo haya hecho más de la mitad, o el { $day }.
waiting-for-voters = El grupo espera a { $names }. Las propuestas podrán empezar cuando { $needed ->
        [one] se haya unido uno más
       *[other] se hayan unido { $needed } más
    }.
waiting-for-invited = { $count ->
        [one] un miembro invitado
       *[other] { $count } miembros invitados
    }
waiting-abandoned = Este grupo terminó el { $day }, porque se unieron muy pocos de sus miembros fundadores.
waiting-keeps-contributions = Hasta entonces, quien se vaya recupera su aportación. A partir del { $day }, cualquiera puede cerrar el grupo, y se devuelven todas las aportaciones.
need-send-invitations = Envía las invitaciones
need-join-requests = Hay solicitudes para unirse
need-purpose = Propón el propósito del grupo
need-new-backup = Configura de nuevo cómo recuperar tu cuenta
backup-was-cleared = La recuperación anuló lo que tenías configurado

## A batch of invitations

batch-progress = Se han unido { $joined } de { $count }
batch-open = { $inviter } puede enviar estas invitaciones hasta el { $day }. Cada enlace sirve una vez, durante 14 días.
batch-ended = Estas invitaciones han terminado. Para invitar a los demás, haz una lista nueva.
waiting-for-link = { $count ->
        [one] { $count } persona necesita una invitación
       *[other] { $count } personas necesitan una invitación
    }
send-about = Cada persona recibe su propio enlace. Confirmas una sola vez para todas.
send-rest-on-paper = Quien no tiene dirección de correo necesita una invitación impresa.
send-without-mail = Este sitio no envía correo, así que imprime las invitaciones o copia sus enlaces. Cada persona recibe su propio código QR.
mail-invitations = { $count ->
        [one] Enviar { $count } invitación
       *[other] Enviar { $count } invitaciones
    }
act-mail-invitations = Enviar invitaciones por correo
act-print-invitations = Imprimir invitaciones
act-revoke-invitations = Revocar una invitación
print-ready = Tus invitaciones están listas. Este navegador puede mostrarlas durante un día, o hasta que imprimas otras.
receipt-print = Abrir las invitaciones para imprimir
open-to-print = { $count ->
        [one] Abrir { $count } invitación para imprimir
       *[other] Abrir { $count } invitaciones para imprimir
    }
print-how = Imprime esta página y recórtala, o copia cada enlace en un mensaje privado. Quien tenga un enlace puede unirse con él.
scan-to-join = Escanea con la cámara del móvil para unirte
problem-nothing-to-print = Este navegador no tiene invitaciones que imprimir. Vuelve atrás e imprime otras nuevas.
problem-cannot-send-invitations = Solo quien invita puede enviar estas invitaciones, antes de que caduquen y si este sitio tiene la lista.
problem-batch-unknown = Este grupo no tiene invitaciones con ese número.
problem-invitee-unknown = Esta persona no está en la lista.
problem-nobody-to-invite = No hay nadie a quien invitar. Elige al menos a una persona que no sea miembro ni esté ya invitada.
problem-revoke-needs-person = Elige a la persona cuyo enlace quieres revocar.
problem-site-sends-no-mail = Este sitio no envía correo. Imprime los enlaces.
print-in-parts = Esta hoja se divide en partes. Imprime cada parte y abre después la siguiente.
more-join-requests = { $count ->
        [one] Aparecerá { $count } solicitud más cuando hayas respondido a estas.
       *[other] Aparecerán { $count } solicitudes más cuando hayas respondido a estas.
    }
invite-hands-over-register = El grupo no tiene secretaría, así que { $inviter } también se hace cargo de la lista de miembros y puede descargar la dirección de correo de cada miembro.
list-order-reveals = Algunas invitaciones de este grupo se numeraron en el orden de su lista, y esos números son públicos. Quien sepa a quién se invitó y adivine ese orden, por ejemplo el alfabético, puede saber cómo votan esos miembros. No afecta a las votaciones secretas. Las listas nuevas se barajan.
problem-already-joined = Esta persona ya se ha unido.
invitation-joined = Se ha unido
invitation-not-sent = Sin enviar
invitation-inviter = Invita { $name }
invitation-sending = Enviando
invitation-waiting = Aún sin enviar
invitation-sent = Enviada
invitation-printed = Enlace creado
invitation-failed = El envío falló
invitation-expired = Caducada
invitation-revoked = Revocada
resend-or-revoke = Reenviar o revocar
send-new-link = Enviar un enlace nuevo
print-new-link = Imprimir un enlace nuevo
revoke = Revocar
revoke-keeps-member = Revocar solo anula el enlace. Este miembro sigue en la lista, y debe las cuotas que haya, hasta que se le dé de baja.
revoke-open-entry = Editar sus datos o darle de baja
wrong-person = ¿Es otra persona?
wrong-person-about = Si otra persona usó esta invitación, el grupo puede dar de baja a ese miembro e invitar de nuevo a la persona correcta.
undo-invitation = Anular una invitación que usó otra persona
who-could-claim = ¿Quién podría usar una invitación en lugar de otra persona?
who-could-claim-about = Cualquiera que pueda leer el correo o el código impreso de esa persona; el miembro que envía las invitaciones; y quien gestiona este sitio, si lo ha manipulado. Los enlaces no se guardan, así que no basta con una copia de los datos del sitio. La persona invitada vería que su enlace se ha usado o sustituido, y el grupo puede anularlo.

## Joining

page-join = Unirme
invitation-heading-plain = Tu invitación
invitation-heading = { $inviter } te invita a unirte a { $group }
mail-greeting = Hola, { $name }:
mail-invitation = { $inviter } te invita a unirte a { $group } en Folkmoot, donde sus miembros debaten y votan. Abre este enlace en el móvil o el ordenador que quieras usar:
mail-invitation-code = Si la página pide un código de invitación, pega este:
invitation-is-personal = Este enlace es solo para ti, así que no lo compartas. Sirve una vez, hasta el { $day }.
mail-invitation-unknown = Si no quieres unirte, ignora este correo.
join-as = Te unirás como { $name }.
join-with-passkey = Unirme con una llave de acceso
join-second-group = ¿Estás en otro grupo de este sitio? Entonces usa la llave de acceso que ya tienes, para ver todos tus grupos juntos.
join-has-account = Parece que ya tienes una cuenta en este sitio. Únete con su llave de acceso, para ver todos tus grupos juntos.
join-with-own-passkey = Unirme con mi llave de acceso
join-separately = Crear una cuenta aparte
use-existing-passkey = Ya tengo una llave de acceso aquí
crypto-wallet-appears = Si este navegador tiene una cartera, como MetaMask o Keplr, su botón aparece aquí.
join-name-private = Solo los miembros ven tu nombre. Lo que vota tu número de miembro es público.
join-name-public = Este grupo es público: tu nombre y tus votos serán públicos de forma permanente.
join-mail = Te escribiremos cuando haya una votación. Cada correo tiene un enlace para darte de baja.
join-mail-to = Te escribiremos cuando haya una votación, a la dirección que ya usas aquí: { $address }. Cada correo tiene un enlace para darte de baja.
join-no-script = Para unirte hace falta JavaScript, que mantiene el secreto de tu enlace en este navegador.
joined-group = Te has unido a { $group }.
invitation-used = Esta invitación ya se ha usado. Si fuiste tú, inicia sesión.
invitation-used-by-another = Si no fuiste tú, avisa ya a quien te invitó y a otro miembro. El grupo puede dar de baja a quien la usó e invitarte de nuevo.
invitation-closed = Esta invitación ha caducado o se ha retirado. Pide otra a quien te invitó.
invitation-for-another = Ya has iniciado sesión como miembro de este grupo. Si esta invitación es para otra persona, cierra la sesión o ábrela en su dispositivo.
invitation-link-incomplete = Este enlace está incompleto. Algunos programas de correo recortan los enlaces.
field-invitation-code = Código de invitación
hint-invitation-code = Cópialo del correo de invitación, debajo del enlace. También puedes pegar el enlace entero.
use-invitation-code = Continuar
invitation-link-replaced = Este enlace se ha sustituido. Usa la invitación más reciente que hayas recibido. Si no has recibido otra, avisa a quien te invitó y a otro miembro.
problem-invitation-signature = Este enlace está incompleto o se ha sustituido. Abre la invitación más reciente que hayas recibido.
problem-invitation-unknown = Este enlace no funciona. Pide otro a quien te lo dio.

## Asking to join

request-link = Permitir solicitudes para unirse
request-link-about = Pon un enlace en vuestra web o en un cartel. Las solicitudes aparecen en esta página y se invitan por lotes.
request-link-on = Crear el enlace
request-link-off = Desactivar el enlace
scan-to-ask = Escanea para solicitar unirte
join-requests = Solicitudes para unirse
invite-selected = Invitar a las seleccionadas
decline-selected = Rechazar las seleccionadas
ask-to-join-heading = Solicita unirte a { $group }
submit-ask-to-join = Enviar solicitud
ask-to-join-about = Los miembros del grupo verán tu nombre y tu correo.
ask-to-join-sent = Gracias. Si el grupo está de acuerdo, recibirás una invitación.
problem-too-many-join-requests = Ha habido demasiadas solicitudes. Inténtalo mañana o contacta directamente con el grupo.
no-group-yet = Todavía no eres miembro de ningún grupo de este sitio. Si te han invitado, abre el enlace de tu invitación.

## Preparing for a lost device

page-backup = Por si pierdes tu dispositivo
set-up-backup = Configurar
backup-lead = Tu llave de acceso está en este dispositivo. Configura ahora una de estas opciones para poder volver a entrar sin él.
backup-later = Ahora no, ir al grupo
backup-in-force = Ya está configurado.
backup-from = Entra en vigor: { $at }.
recovery-code = Código de recuperación
recovery-code-about = Un código que imprimes o apuntas. Sirve para volver a entrar en este grupo, y no puede votar ni pagar. Empieza a funcionar al cabo de una semana.
create-recovery-code = Crear un código de recuperación
replace-recovery-code = Sustituir el código
recovery-sheet = Código de recuperación de { $name } para { $group }
recovery-code-keep = Guárdalo en un lugar seguro, lejos de tu dispositivo. Solo se muestra una vez. Para usarlo, ve a
recovery-code-saved = Ya lo he guardado: activarlo
act-save-code = Activar tu código de recuperación
print = Imprimir
recovery-code-no-script = Los códigos de recuperación necesitan JavaScript, que mantiene el código en este navegador.
second-passkey = Una segunda llave de acceso
second-passkey-about = Añade una llave de acceso en otro dispositivo o en una llave de seguridad. Te permite volver a entrar sin esperar.
guardians = Personas de confianza
guardians-about = Dos o tres miembros que conozcan tu voz. Dos de ellos juntos pueden dejarte volver a entrar. Sin personas de confianza, lo vota el grupo.
choose-guardians = Elegir personas de confianza
field-guardian-1 = Primera persona
field-guardian-2 = Segunda persona
field-guardian-3 = Tercera persona
submit-name-guardians = Guardar personas de confianza
fault-guardians = Elige al menos a dos miembros distintos, o a ninguno.

## Getting back in

page-recover = Recuperar el acceso
recover-lead = Sigues siendo miembro y conservas tus cargos y tu dinero. Recuperar el acceso tarda al menos una semana, para que puedas detener a quien se haga pasar por ti.
recover-first = Primero, crea una nueva llave de acceso en este dispositivo, o imprime una tarjeta de voto nueva.
create-new-passkey = Crear una nueva llave de acceso
recover-by-members = Pide ayuda a otros miembros
recover-by-members-about = Recibes un código corto y se lo lees a tus personas de confianza. Si no tienes, léeselo a cualquier miembro, que puede consultarlo al grupo.
submit-ask-guardians = Obtener un código corto
recover-read-code = Llama o visita a tus personas de confianza y léeles este código. Si no tienes, léeselo a cualquier miembro, que puede pedir al grupo que vote. Cada persona abre Personas, elige tu nombre y después «Restablecer el acceso». El código sirve durante una semana. Vuelve después a esta página.
problem-too-many-recovery-requests = Esta semana se han pedido demasiados códigos desde esta red. Prueba desde otra, como la conexión de datos de tu móvil.
recover-by-code = Usa tu código de recuperación
use-recovery-code = Usar el código
recovery-code-malformed = Un código de recuperación tiene 12 grupos de 5 letras y cifras. Comprueba que lo has escrito entero.
recovery-code-seat = Tu grupo y tu número
recovery-code-shared = Hay más de un miembro con este código. Elige tu número. Cualquier miembro de tu grupo puede decírtelo.
recovery-code-wrong = Este código no funciona. Comprueba que lo has escrito bien. Un código deja de funcionar cuando se sustituye o se usa.
recovery-code-early = Este código es demasiado reciente. Empieza a funcionar: { $at }.
recovery-is-waiting = Tu recuperación en { $group } ha empezado. Vuelve a este sitio, en este dispositivo, a partir de: { $at }.
recovery-is-ready = El periodo de espera en { $group } ha terminado.
recovery-is-contested = Alguien ha impugnado tu recuperación en { $group }. El grupo lo votará.
submit-complete-recovery = Completar la recuperación
restore-access = Restablecer el acceso
restore-heading = Restablecer el acceso de { $name }
restore-about = Hazlo solo si { $name } te ha dicho el código en persona o en una llamada. No lo aceptes nunca de un mensaje, porque quien te dio el código pasará a ser ese miembro.
restore-as-guardian = { $needed } personas de confianza deben aprobar el mismo código en una semana. Después hay una espera de { $time }. Si no pueden aprobarlo suficientes, pide al grupo que vote.
restore-by-vote = No puedes aprobarlo como persona de confianza, así que lo vota el grupo. Si se aprueba, hay una espera de { $time }.
restore-without-guardians = Este miembro no tiene suficientes personas de confianza, así que pide al grupo que vote. Si se aprueba, hay una espera de { $time }.
restore-by-all = Si el grupo no puede decidir sin este miembro, aprueba la nueva llave de acceso. Todos los demás miembros con voto ({ $needed } en total) deben aprobarla en una semana, y entonces la espera es de { $time }.
field-short-code = Código corto
fault-short-code = Ninguna solicitud tiene este código. Tiene 12 letras y cifras, y sirve durante una semana.
submit-approve-recovery = Aprobar la nueva llave de acceso
submit-propose-recovery = Pedir al grupo que vote
restore-title = Restablecer el acceso del miembro { $seat }
recovery-approved-by = Una nueva llave de acceso tiene la aprobación de { $names }.
recovery-short-code = La nueva llave de acceso tiene el código corto { $code }.
recovery-progress = { $count } de { $needed } aprobaciones hasta ahora. Plazo para las demás: { $at }. Después empieza una espera de { $time }.
recovery-is-proposed = { $group } está decidiendo sobre tu recuperación. Si la aprueba, empieza una espera de { $time }.
recovery-state-announced = Se ha iniciado una recuperación mediante { $by }. Salvo que el miembro la impugne, la nueva llave de acceso puede sustituir a todas las formas de acceso de esta cuenta a partir de: { $at }.
recovery-state-contested = La recuperación iniciada mediante { $by } está impugnada.
recovery-state-upheld = El grupo ha resuelto la recuperación. La nueva llave de acceso puede sustituir a todas las formas de acceso de esta cuenta a partir de: { $at }.
recovery-plan-from = Esta cuenta tendrá un nuevo plan de recuperación a partir de: { $at }. { $plan }
recovery-code-new = nuevo
recovery-code-unchanged = sin cambios
recovery-completed-by = Tras el periodo de espera, quien tiene la nueva llave de acceso completa la recuperación en «Recuperar el acceso».
mail-recovery-subject = Alguien está recuperando tu acceso a { $group }
mail-recovery = La nueva llave de acceso tiene el código corto { $code }. Si es tuya, no tienes que hacer nada todavía. Si no, inicia sesión, impugna la recuperación y avisa a los demás miembros:
invitees-see-all = Ver los { $count } nombres
col-name = Nombre
table-invitees = Personas de esta lista
invitees-vote = Pueden unirse como miembros con voto.
invitees-do-not-vote = Se unen sin derecho a voto.
problem-erase-during-recovery = No se pueden borrar tus datos mientras se recupera tu membresía. Vuelve a intentarlo cuando termine.

## Used instead of the message without “-private” in a group that only members can see

hint-text-private = Solo los miembros pueden leerlo.
vote-public-final-private = Los miembros ven tu voto, y el registro público lo guarda con tu número de miembro. No podrás cambiarlo.
vote-public-changeable-private = Los miembros ven tu voto, y el registro público lo guarda con tu número de miembro. Puedes cambiarlo hasta el cierre.
about-concern-private = Una inquietud no detiene la decisión, pero puede ampliar la revisión.
vote-may-change-private = Solo los miembros ven tu nombre y tu motivo. Puedes cambiar tu voto hasta que se cierre la votación.
vote-is-final-private = Solo los miembros ven tu nombre y tu motivo. Después no podrás cambiar tu voto.

## Settling a recovery

propose-settle-recovery = Resolver una recuperación impugnada
field-settlement = ¿Qué debe ocurrir?
settle-by-ending = Cancelar la recuperación, y que { $name } conserve sus llaves actuales
uphold-first = { $action }: la indicada primero mediante { $by }
uphold-later = { $action }: la que indicaron después sus personas de confianza o su código de recuperación
call-off-recovery = Cancelar la recuperación sin votación
recovery-how-to-call-off = Puedes cancelar esta recuperación sin votación. Inicia sesión con la llave de acceso que la impugnó. Después introduce tu código de recuperación, o pide a tus personas de confianza que aprueben esa llave.

## The progress of invitations

invitations-on-their-way = Se están enviando las invitaciones. Puedes salir de esta página.
invitations-left = { $count ->
        [one] La última saldrá sola.
       *[other] Las { $count } restantes saldrán solas.
    }
invitations-held-up = { $count ->
        [one] { $count } invitación aún no se ha enviado
       *[other] { $count } invitaciones aún no se han enviado
    }
invitations-wait-for-host = Seguimos intentándolo. Si esto continúa, avisa a quien gestiona este sitio.
invitations-deferred = El servidor de correo no ha aceptado el correo para estas personas. Lo seguiremos intentando durante un día.
retry-invitations = Reintentar ahora
print-instead = Mejor imprimir
send-or-revoke = Enviar o revocar

## Receipts in a recovery

receipt-approved-recovery = Tu aprobación ha quedado registrada.
receipt-recovered = Has vuelto a entrar, con tus cargos y tu dinero. Si tenías código de recuperación, personas de confianza o datos bancarios, ya no valen: vuelve a configurarlos.
receipt-recovery-plan = Guardado. La página siguiente dice cuándo entra en vigor.
data-is-erased = Tu nombre se ha borrado.
recover-another = Volver a entrar en otro grupo
field-invitee-file = O sube una hoja de cálculo o un archivo de contactos
hint-invitee-file = Excel, OpenDocument, CSV o vCard. Puede ser la lista completa de este año: verás quién es nuevo.
problem-founders-awaited = El grupo aún no puede votar, porque espera a que se unan sus miembros fundadores.

# A passkey for a new host name
page-new-address = Consigue una llave de acceso para la nueva dirección
new-address-lead = Una llave de acceso solo funciona en una dirección web. Crea una para esta dirección y apruébala con tu llave de acceso en la dirección anterior.
field-old-address = Dirección anterior
hint-old-address = Donde has iniciado sesión hasta ahora.
fault-old-address = Escribe una dirección web, como vote.example.coop.
fault-same-address = Esta es la dirección en la que estás. Abre esta página en la nueva dirección y escribe la anterior.
fault-no-new-passkey = Primero crea una llave de acceso.
submit-new-address = Continuar
new-address-created = Tu llave de acceso se ha creado. Elige Continuar.
new-address-code = El código de la nueva llave de acceso
new-address-how = Deja abierta esta pestaña. Aprueba la llave de acceso en la dirección anterior para cada uno de tus grupos y vuelve aquí para confirmarla.
new-address-open-old = Aprobar en { $host }
new-address-check = Ya la he aprobado
new-address-warning = Esta llave de acceso podrá votar y actuar en tu nombre. Apruébala solo si acabas de crearla tú, en una dirección anunciada por tu grupo. Nunca escribas un código que alguien te haya enviado o dictado.
new-address-note-code = Anota este código. Tendrás que escribirlo en la dirección anterior.
new-address-choose-moving = Abre primero la dirección anterior y elige «Mi grupo se traslada» en «Tú».
new-address-other-browser = Esta página solo muestra el código de una llave de acceso creada en este navegador durante el último día. Si alguien te ha enviado este enlace, ignóralo.
new-address-start-again = Empezar de nuevo
field-new-passkey-code = El código de tu nueva llave de acceso
hint-new-passkey-code = La nueva dirección lo mostró cuando creaste la llave de acceso.
fault-new-passkey-code = Este no es el código de la nueva llave de acceso, que tiene 12 letras y cifras. Compruébalo en la nueva dirección.
problem-not-moving = Este enlace permitiría que otra llave de acceso votara y actuara en tu nombre. Si alguien te lo ha enviado, cierra esta página. Si creaste tú la llave para el nuevo sitio de tu grupo, elige «Mi grupo se traslada» en «Tú» y vuelve a abrir el enlace.
moving-heading = Traslado a otro sitio
moving-about = Elige esta opción solo si tu grupo ha decidido trasladarse. Durante una hora podrás aprobar una llave de acceso que hayas creado en el nuevo sitio.
moving-choose = Mi grupo se traslada
moving-chosen = Ya puedes aprobar tu nueva llave de acceso en este navegador, durante una hora como máximo. Continúa en el nuevo sitio de tu grupo.
submit-approve-passkey = Aprobar mi nueva llave de acceso
submit-confirm-passkey = Confirmar mi nueva llave de acceso
new-address-approved = Aprobada. Vuelve a la pestaña de la nueva dirección y confírmala allí.
new-address-private-group = Un grupo privado
new-address-ready = Tu nueva llave de acceso está lista. Inicia sesión con ella en la nueva dirección cuando el grupo se haya trasladado.
new-address-moved = Tu nueva llave de acceso está lista.
new-address-return = Continuar en { $host }
new-address-two-steps = Aprueba la llave de acceso en la dirección anterior para cada uno de tus grupos. Esa página te traerá de vuelta para confirmarla.
new-address-offered = Aprobada. Confírmala en la nueva dirección.
new-address-card = No hace falta trasladar una tarjeta de voto. Inicia sesión con ella como siempre.
moved-task = Este sitio está ahora en { $host }. Traslada tu llave de acceso
moved-notice = Este sitio se ha trasladado desde { $host }. Una llave de acceso creada allí no funciona aquí hasta que la traslades.
new-address-existing = Has iniciado sesión con una llave de acceso para esta dirección, así que no necesitas otra. Elige Continuar.
new-address-no-backup = Las llaves de acceso de la dirección anterior no funcionan aquí, así que no sirven de respaldo. Si contabas con una segunda llave, añade una nueva.
moved-too-late = Ya no se pueden trasladar llaves de acceso desde { $host }. Si la tuya sigue allí, recupera tu acceso.
moved-recover = Recuperar el acceso
moved-start = Trasladar mi llave de acceso
moved-heading = Nueva dirección
moved-just-now = Esta dirección funciona, y el sitio está pasando a usarla. Esta página se recargará en unos segundos.
moved-wrong-name = La dirección de este sitio es { $url }, y las llaves de acceso solo funcionan allí. Si el sitio se ha trasladado aquí, quien lo aloja debe cambiar antes la dirección.
moved-former-open = Los miembros aún pueden trasladar sus llaves de acceso desde { $former }.
moved-group = { $group }: { $count ->
        [one] 1 miembro no ha
       *[other] { $count } miembros no han
    } iniciado sesión en la nueva dirección
moved-everybody = Todos se han trasladado.
moved-how-to-end = Cuando todos se hayan trasladado, cierra la dirección anterior en el servidor:
links-are-local = Los enlaces a { $url } solo se abren en el ordenador que ejecuta este sitio. Antes de enviar o imprimir alguno, quien lo aloja debe darle una dirección pública con «folkmoot site address».
problem-site-moved = Este sitio se ha trasladado y tu formulario no se ha guardado. Copia tu texto y envíalo de nuevo en la nueva dirección:
problem-address-ended = Ya no se pueden trasladar llaves de acceso desde esta dirección. Recupera tu acceso aquí:

# Moving a group to another host
page-move = Trasladar a otro servidor
privacy-archive = La secretaría puede descargar estos datos para trasladar el grupo a otro servidor. Ese archivo incluye los datos bancarios de los proveedores, pero no los de los miembros ni quién eligió qué en una encuesta.
move-lead = Descarga el archivo del grupo en el sitio anterior e impórtalo en el nuevo. Ambos sitios deben usar el mismo registro permanente, que guarda las reglas, los votos y el dinero.
move-export = Exportar desde este sitio
move-contents = El archivo contiene nombres, direcciones de correo, textos privados, la contabilidad con sus recibos, el debate con sus adjuntos y los resultados de las encuestas.
move-left-out = En el nuevo sitio, los miembros vuelven a introducir sus datos bancarios y a activar los avisos. Hay que reenviar las invitaciones sin usar, y las encuestas abiertas llegan cerradas.
move-keep-safe = El archivo no está cifrado. No lo compartas y bórralo tras el traslado.
move-download = Descargar el archivo
move-import = Importar a este sitio
move-import-about = Los nombres, los textos y los recibos se comprueban con el registro permanente. Un grupo solo se puede importar una vez, así que usa un archivo reciente.
move-ask-host = Quien gestiona este sitio debe permitir la importación. Pídele que añada esta clave a los fundadores del sitio:
move-imported = Se han importado la lista de miembros y el debate del grupo.
submit-import-group = Comprobar e importar
submit-import-anyway = Importar sin esos textos
problem-import-not-allowed = Quien gestiona este sitio debe permitir la importación. Pídele que añada tu clave a los fundadores del sitio.
problem-archive-invalid = No se puede importar el archivo.
problem-archive-incomplete = No se ha importado nada.
problem-group-has-data = Este sitio ya tiene un registro o un debate de este grupo, así que no se ha importado nada.
fault-archive-format = No es un archivo completo con el formato { $format }. Vuelve a descargarlo del sitio anterior.
fault-archive-group = Este archivo es de otro grupo: { $group } en la cadena { $chain }.
fault-archive-text = El archivo se ha modificado: un texto no coincide con su hash, { $hash }.
fault-archive-invitee = El archivo se ha modificado: { $name } no está en la lista de personas invitadas.
fault-archive-post = La publicación { $id } del archivo no coincide con su autor, su propuesta o su adjunto.
fault-archive-settings = La privacidad o la moneda del archivo no coinciden con este grupo.
fault-archive-missing = Al archivo le faltan { $missing } de los { $all } textos privados a los que remite la cadena. Es normal si algún miembro ha borrado sus datos. Si no, el archivo está desactualizado o se ha modificado. Elige un archivo reciente, o vuelve a elegir este para importarlo sin esos textos.
